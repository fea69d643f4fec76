"""Stands in for Maven Central, npm, PyPI and the download page: stand-ins.py <directory>

Prints its URL, serves the files in the directory, and stores there what is published to /central and /npm. Logs each
request on standard error.
"""

import base64
import email
import hashlib
import io
import json
import os
import sys
import zipfile
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from xml.etree import ElementTree

CENTRAL_TOKEN = "Bearer " + base64.b64encode(b"rehearsal:rehearsal").decode()
POM_ELEMENTS = ("name", "description", "url", "licenses", "developers", "scm")
deployment = {}


def bundle_errors(bundle):
    """Applies Maven Central's documented requirements. The script that starts this verifies the signatures."""
    names = bundle.namelist()
    (pom,) = (name for name in names if name.endswith(".pom"))
    for file in (pom.removesuffix(".pom") + end for end in (".pom", ".jar", "-sources.jar", "-javadoc.jar")):
        if missing := {file + end for end in ("", ".asc", ".md5", ".sha1")} - set(names):
            yield f"missing: {missing}"
            continue
        for algorithm in ("md5", "sha1"):
            if bundle.read(f"{file}.{algorithm}").decode() != hashlib.new(algorithm, bundle.read(file)).hexdigest():
                yield f"wrong: {file}.{algorithm}"
    text = bundle.read(pom).decode()
    yield from (f"the POM lacks {name}" for name in POM_ELEMENTS if ElementTree.XML(text).find("{*}" + name) is None)
    yield from (f"the POM contains {part}" for part in ("${", "-SNAPSHOT") if part in text)


class Handler(SimpleHTTPRequestHandler):
    def do_GET(self):
        if self.path.startswith("/central/"):
            self.central()
        elif self.path.startswith("/download/"):  # GitHub redirects too
            self.answer(302, "", Location=self.path.replace("/download/", "/assets/"))
        elif self.path == "/npm/polyqueue-test" and Path("npm/package.json").exists():
            self.answer(200, Path("npm/package.json").read_text(encoding="utf-8"))
        else:
            super().do_GET()

    def do_PUT(self):
        """Receives npm publish."""
        package = json.loads(self.body())
        tarballs = Path("npm", package["name"], "-")
        tarballs.mkdir(parents=True)
        for name, attachment in package.pop("_attachments").items():
            (tarballs / name).write_bytes(base64.b64decode(attachment["data"]))
        Path("npm/package.json").write_text(json.dumps(package), encoding="utf-8")
        self.answer(200, "{}")

    def central(self):
        action = self.path.removeprefix("/central/api/v1/publisher/").partition("?")[0]
        if self.headers["Authorization"] != CENTRAL_TOKEN:
            self.answer(401, "")
        elif (self.command, action) == ("GET", "published"):
            self.answer(200, json.dumps({"published": Path("maven").exists()}))
        elif (self.command, action) == ("POST", "upload"):
            form = email.message_from_bytes(f"Content-Type: {self.headers['Content-Type']}\n\n".encode() + self.body())
            bundle = zipfile.ZipFile(io.BytesIO(form.get_payload(0).get_payload(decode=True)))
            errors = list(bundle_errors(bundle))
            deployment.update(deploymentState="FAILED" if errors else "PUBLISHED", errors=errors)
            if not errors:
                bundle.extractall("maven")
            self.answer(201, "1")
        elif (self.command, action) == ("POST", "status"):
            self.answer(200, json.dumps(deployment))
        else:
            self.answer(404, "")

    do_POST = central

    def body(self):
        return self.rfile.read(int(self.headers["Content-Length"]))

    def answer(self, status, text, **headers):
        self.send_response(status)
        for name, value in {"Content-Length": len(text.encode()), **headers}.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(text.encode())


os.chdir(sys.argv[1])
server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
print(f"http://127.0.0.1:{server.server_port}", flush=True)
server.serve_forever()
