"""Names the operations and request fields that the installed SDKs have and our OpenAPI documents lack.

Usage: sdk-coverage.py [directory of the documents]

The server ignores unknown fields, as the vendors do, so nothing else tells us of a new one. This compares Oracle's
Python SDK with oci-queue.yaml, and botocore with sqs.yaml. It fails if anything is missing.
"""

import inspect
import re
import sys
from pathlib import Path

import botocore.session
import oci.queue
import yaml


def documented(path):
    """Yields each operation, and its parameters and body fields as paths such as PutMessages.messages.content."""
    document = yaml.safe_load(path.read_text(encoding="utf-8"))

    def resolve(node):
        if "$ref" not in node:
            return node
        _, _, kind, name = node["$ref"].split("/")
        return resolve(document["components"][kind][name])

    def fields(schema, prefix):
        schema = resolve(schema)
        for name, field in schema.get("properties", {}).items():
            yield f"{prefix}.{name}"
            yield from fields(field, f"{prefix}.{name}")
        parts = [*schema.get("allOf", []), *schema.get("oneOf", []), *schema.get("anyOf", [])]
        for part in [*parts, schema.get("items"), schema.get("additionalProperties")]:
            if isinstance(part, dict):
                yield from fields(part, prefix)

    for methods in document["paths"].values():
        for operation in methods.values():
            name = operation["operationId"]
            yield name
            yield from (f"{name}.{resolve(parameter)['name']}" for parameter in operation.get("parameters", []))
            for body in operation.get("requestBody", {}).get("content", {}).values():
                yield from fields(body["schema"], name)


def in_oracles_sdk():
    models = oci.queue.models.queue_type_mapping

    def fields(declared, prefix):
        model = models.get(re.findall(r"\w+", declared)[-1])  # also in list[Model] and dict(str, Model)
        for kind in [model, *model.__subclasses__()] if model else []:
            empty = kind()
            for attribute, name in empty.attribute_map.items():
                yield f"{prefix}.{name}"
                yield from fields(empty.swagger_types[attribute], f"{prefix}.{name}")

    for client in (oci.queue.QueueAdminClient, oci.queue.QueueClient):
        for method, function in vars(client).items():
            if not method.startswith("_"):
                name, source = method.title().replace("_", ""), inspect.getsource(function)
                yield name
                yield from (f"{name}.{each}" for each in re.findall(r'"([\w-]+)": kwargs\.get\(', source))
                for body in re.findall(r":param oci\.queue\.models\.(\w+) ", source):
                    yield from fields(body, name)


def in_botocore():
    def fields(shape, prefix):
        for name, member in getattr(shape, "members", {}).items():
            yield f"{prefix}.{name}"
            yield from fields(member, f"{prefix}.{name}")
        if shape.type_name == "list":
            yield from fields(shape.member, prefix)
        if shape.type_name == "map":  # the documents list a map's keys if they are fixed
            for key_prefix in [f"{prefix}.{key}" for key in shape.key.enum] or [prefix]:
                yield from fields(shape.value, key_prefix)

    service = botocore.session.get_session().get_service_model("sqs")
    for name in service.operation_names:
        yield name
        yield from fields(service.operation_model(name).input_shape, name)


directory = Path(sys.argv[1]) if len(sys.argv) > 1 else Path(__file__).parent.parent / "openapi"
missing = [
    f"{file} lacks {name}"
    for file, names in (("oci-queue.yaml", in_oracles_sdk()), ("sqs.yaml", in_botocore()))
    for name in sorted(set(names) - set(documented(directory / file)))
]
if missing:
    sys.exit("\n".join(missing))
print(f"The documents have all that oci {oci.__version__} and botocore {botocore.__version__} can send.")
