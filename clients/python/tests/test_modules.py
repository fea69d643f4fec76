"""A named handler's copy of the project's modules, in the layouts that applications have."""

import functools
import importlib
import os
import shutil
import sys
import textwrap
import threading
from pathlib import Path
from types import ModuleType
from unittest import mock

import boto3
import iniconfig
import pytest
import responses

from pytest_polyqueue import Polyqueue

TEMPLATE = Path(__file__).with_name("functions.yaml")
SQS = boto3.Session()  # keeps the description of the API, which is slow to load
PATIENCE_SECONDS = 60
CONFIG = "import os\nURL = os.environ.get('QUEUE_URL')\n"
PAY = """
import functools, probe, types
def charge(): probe.seen.append("charged")
@functools.cache
def price(): pass
class Card:
    def block(self): pass
card = Card()
bank = types.SimpleNamespace(client=types.SimpleNamespace(post=charge))
ACTIONS = {"order": charge}
"""


@pytest.fixture
def account(monkeypatch):
    monkeypatch.setenv("POLYQUEUE_TIMEOUT", f"{PATIENCE_SECONDS}s")
    with Polyqueue(os.environ["POLYQUEUE_URL"], queues=TEMPLATE, reset_timeout=0) as account:
        yield account


@pytest.fixture(autouse=True)
def probe(monkeypatch):
    """Carries results to the test. It has no source, so it is shared."""
    module = ModuleType("probe")
    module.seen = []
    monkeypatch.setitem(sys.modules, "probe", module)
    return module


@pytest.fixture
def write(tmp_path, monkeypatch):
    """Writes a project, and puts its directory and its layer on the path."""

    def write(files, path=()):
        for name, text in files.items():
            (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
            (tmp_path / name).write_text(textwrap.dedent(text))
        for entry in (".", "layer", *path):
            monkeypatch.syspath_prepend(tmp_path / entry)

    earlier = set(sys.modules)
    yield write
    for name in [name for name in sys.modules.keys() - earlier if str(tmp_path) in repr(sys.modules[name].__spec__)]:
        del sys.modules[name]


def app(imports, result, inside="pass"):
    return f"import probe\n{imports}\ndef handler(event, context):\n    {inside}\n    probe.seen.append({result})\n"


def invoke(account, queue="A"):
    """Returns why the invocation failed, or None."""
    sent = SQS.client("sqs", **account.aws).send_message(QueueUrl=account.queue_url(queue), MessageBody="a")
    [event] = account.expect(queue, "deleted,invokeFailed", message_id=sent["MessageId"])
    return event["reason"] if event["type"] == "invokeFailed" else None


def run_both(account, first, second=None):
    account.trigger("First", first)
    account.trigger("Second", second or first)
    assert [invoke(account, queue) for queue in "ABA"] == [None] * 3


def own_urls(account):
    return [account.queue_url(name) for name in ("OutA", "OutB", "OutA")]


@pytest.mark.parametrize(("separator", "path"), [("/", ()), ("/", ("one", "two")), (".", ("one", "two"))])
def test_each_directory_has_its_own_app_and_utils(account, write, probe, separator, path):
    for name in ("one", "two"):
        files = {"__init__.py": "", "app.py": app("import utils", "utils.NAME"), "utils.py": f"NAME = '{name}'"}
        write({f"{name}/{file}": text for file, text in files.items()}, path)
    earlier_path = list(sys.path)

    run_both(account, f"one{separator}app.handler", f"two{separator}app.handler")

    assert probe.seen == ["one", "two", "one"]
    assert not {"app", "utils"} & sys.modules.keys()
    assert sys.path == earlier_path


LAYOUTS = {
    "layer": ("src/app.handler", {"layer/config.py": CONFIG, "src/app.py": app("import config", "config.URL")}),
    "package": (
        "shop.app.handler",
        {"shop/__init__.py": "", "shop/config.py": CONFIG, "shop/app.py": app("from shop import config", "config.URL")},
    ),
    "package in a directory": (
        "src/shop.app.handler",
        {"src/shop/config.py": CONFIG, "src/shop/app.py": app("import shop.config", "shop.config.URL")},
    ),
    "slashes between packages": (
        "shop/jobs/app.handler",
        {"shop/config.py": CONFIG, "shop/jobs/app.py": app("from ..config import URL", "URL")},
    ),
    "namespace package": (
        "src/acme.app.handler",
        {"layer/acme/core/config.py": CONFIG, "src/acme/app.py": app("from acme.core import config", "config.URL")},
    ),
    "namespace package with a library": (
        "app.handler",
        {
            "layer/acme/tools.py": "",
            "layer/tools-1.dist-info/RECORD": "acme/tools.py,,",
            "acme/config.py": CONFIG,
            "app.py": app("import acme.tools", "acme.tools and config.URL", "from acme import config"),
        },
    ),
    "editable project": (
        "app.handler",
        {"shop.egg-info/SOURCES.txt": "config.py", "config.py": CONFIG, "app.py": app("import config", "config.URL")},
    ),
    "import inside the handler": (
        "src/app.handler",
        {"src/config.py": CONFIG, "src/app.py": app("", "config.URL", "import config")},
    ),
    "directory that the handler adds to the path": (
        "app.handler",
        {
            "lib/config.py": CONFIG,
            "app.py": app("import sys\nsys.path.append(__file__[:-6] + 'lib')", "config.URL", "import config"),
        },
    ),
    "import on a thread": (
        "app.handler",
        {
            "config.py": CONFIG,
            "app.py": app(
                "import concurrent.futures, importlib\npool = concurrent.futures.ThreadPoolExecutor(1)",
                "pool.submit(importlib.import_module, 'config').result().URL",
            ),
        },
    ),
    "pickle": (
        "app.handler",
        {
            "config.py": CONFIG + "class Order: url = URL",
            "app.py": app("import config, pickle", "pickle.loads(pickle.dumps(config.Order())).url"),
        },
    ),
    "name of a library": (
        "src/app.handler",
        {"src/responses.py": CONFIG, "src/app.py": app("from responses import URL", "URL")},
    ),
}


@pytest.mark.parametrize("layout", LAYOUTS)
def test_a_shared_module_reads_each_functions_variables(account, write, probe, layout):
    handler, files = LAYOUTS[layout]
    write(files)

    run_both(account, handler)

    assert probe.seen == own_urls(account)
    assert sys.modules["responses"] is responses


@pytest.mark.parametrize(
    ("layout", "name"),
    [
        ("layer", "config"),
        ("package", "shop.config"),
        ("namespace package", "acme.core.config"),
        ("namespace package with a library", "acme.config"),
    ],
)
def test_the_test_keeps_a_module_that_it_imported_first(account, write, probe, layout, name):
    handler, files = LAYOUTS[layout]
    write(files)
    config = importlib.import_module(name)

    run_both(account, handler)

    assert probe.seen == own_urls(account)
    assert functools.reduce(getattr, name.split(".")[1:], __import__(name)) is config
    assert config.URL is None


def test_a_function_cannot_borrow_a_variable_through_a_shared_module(account, write):
    write({"config.py": "import os\nos.environ['ONLY_FIRST']", "app.py": app("import config", "1")})
    account.trigger("First", "app.handler")

    with pytest.raises(KeyError, match="ONLY_FIRST"):
        account.trigger("Second", "app.handler")


def test_state_lasts_between_invocations_and_a_passed_function_shares_the_tests(account, write, probe):
    write({"state.py": "numbers = iter(range(9))", "app.py": app("", "next(state.numbers)", "import state")})
    numbers = importlib.import_module("state").numbers

    run_both(account, "app.handler", importlib.import_module("app").handler)

    assert probe.seen == [0, 0, 1]
    assert next(numbers) == 1


@pytest.mark.parametrize("place", ["layer", "src", ".venv/lib/python3/site-packages"])
def test_libraries_inside_the_project_stay_shared(account, write, probe, tmp_path, monkeypatch, place):
    shutil.copytree(Path(iniconfig.__file__).parent, tmp_path / place / "iniconfig")  # without its metadata
    monkeypatch.delitem(sys.modules, "iniconfig")
    names = "tools, iniconfig, boto3, pytest_polyqueue"
    files = {"tools/__init__.py": "", "tools-1.dist-info/RECORD": "tools/__init__.py,,", "config.py": CONFIG}
    write({f"{place}/{name}": text for name, text in files.items()}, [place])
    write({"src/app.py": app(f"import config, {names}", f"[config.URL, {names}]")})

    run_both(account, "src/app.handler")

    assert probe.seen == [[url, *map(importlib.import_module, names.split(", "))] for url in own_urls(account)]


def test_a_thread_that_outlasts_the_turn_finishes_its_import(account, write, probe, monkeypatch):
    probe.importing, probe.may_finish = threading.Event(), threading.Event()
    monkeypatch.setattr("time.sleep", lambda seconds: probe.may_finish.set())  # the end of the turn has to wait
    start = "import threading\nthreading.Thread(target=__import__, args=['slow']).start()\nprobe.importing.wait(60)"
    write(
        {
            "slow.py": "import probe\nprobe.importing.set()\nprobe.may_finish.wait(60)\nfrom config import URL",
            "config.py": CONFIG,
            "app.py": app(start, "1"),
        }
    )

    trigger = account.trigger("First", "app.handler")
    probe.may_finish.set()

    assert trigger.module("slow").URL.endswith("/OutA")


def test_each_test_gets_its_own_queue_although_another_file_imported_the_module(project):
    shutil.copy(TEMPLATE, project.path)
    project.makeini("[pytest]\npythonpath = layer")
    send = "boto3.client('sqs').send_message(QueueUrl={}, MessageBody='a')"
    project.makepyfile(
        **{
            "layer/config": CONFIG,
            "src/app": f"import boto3, config\ndef handler(event, context): {send.format('config.URL')}",
            "tests/test_a_unit": "import config\ndef test_unit(): assert config.URL is None",
            "tests/test_queues": f"""
                import boto3, pytest

                @pytest.mark.polyqueue(queues="functions.yaml")
                @pytest.mark.parametrize("run", [1, 2])
                def test_forwarding(polyqueue, run):
                    polyqueue.trigger("Second", "src/app.handler")
                    {send.format("polyqueue.queue_url('B')")}
                    assert polyqueue.expect("B", "deleted,invokeFailed", wait=60)[0]["type"] == "deleted"
                    polyqueue.expect("OutB", exactly=1)
                """,
        }
    )

    project.runpytest_subprocess().assert_outcomes(passed=3, warnings=0)


@pytest.mark.parametrize("imports", ["import pay", ""])
def test_the_handlers_copy_can_be_patched(account, write, probe, monkeypatch, imports):
    write({"pay.py": PAY, "billing/app.py": app(imports, "pay.charge()", "import pay")})
    importlib.import_module("pay")

    trigger = account.trigger("First", "billing/app.handler")
    monkeypatch.setattr(trigger.module("pay"), "charge", lambda: "paid")

    assert invoke(account) is None
    assert probe.seen == ["paid"]


@pytest.mark.parametrize("name", ["charge", "price", "Card", "Card.block", "card", "card.block", "bank.client.post"])
@pytest.mark.parametrize("tool", ["mock", "monkeypatch"])
def test_an_invocation_fails_while_the_tests_copy_is_patched(account, write, probe, tool, name):
    write({"pay.py": PAY, "app.py": app("import pay", "pay.charge()")})
    account.trigger("First", "app.handler")

    with mock.patch(f"pay.{name}", autospec=True) if tool == "mock" else pytest.MonkeyPatch.context() as patch:
        if tool == "monkeypatch":
            patch.setattr(f"pay.{name}", [].append)
        assert 'trigger.module("pay")' in invoke(account)

    assert probe.seen == []
    assert any(f"replaced pay.{name}," in warning for warning in account.warnings())
    assert invoke(account) is None


@pytest.mark.parametrize("tool", ["mock", "monkeypatch"])
def test_a_function_that_is_replaced_in_a_dictionary_is_noticed(account, write, probe, monkeypatch, tool):
    write({"pay.py": PAY, "app.py": app("import pay", "pay.ACTIONS['order']()")})
    account.trigger("First", "app.handler")
    actions = importlib.import_module("pay").ACTIONS
    monkeypatch.setitem(actions, "setting", 1)
    patcher = mock.patch.dict(actions, order=print) if tool == "mock" else pytest.MonkeyPatch.context()

    with patcher as patch:
        if tool == "monkeypatch":
            patch.setitem(actions, "order", print)
        assert "replaced pay.ACTIONS['order']" in invoke(account)

    assert probe.seen == []
    assert invoke(account) is None


def test_a_patched_client_is_noticed_in_a_late_import(account, write):
    write({"pay.py": PAY, "app.py": app("", "1", "import pay")})
    account.trigger("First", "app.handler")

    with mock.patch("pay.bank.client"):
        assert "replaced pay.bank.client" in invoke(account)


def test_both_copies_can_be_patched(account, write, probe):
    write({"pay.py": PAY, "app.py": app("import pay", "pay.charge()")})
    trigger = account.trigger("First", "app.handler")

    with mock.patch("pay.charge"), mock.patch.object(trigger.module("pay"), "charge", return_value="paid"):
        assert invoke(account) is None

    assert probe.seen == ["paid"]
    assert account.warnings() == []


@pytest.mark.parametrize("late", [False, True])
@pytest.mark.parametrize("directory", ["billing", "layer"])
def test_the_tests_name_for_a_module_finds_the_handlers_copy(account, write, probe, monkeypatch, directory, late):
    write(
        {f"{directory}/pay.py": PAY, "billing/app.py": app("" if late else "import pay", "pay.charge()", "import pay")}
    )
    trigger = account.trigger("First", "billing/app.handler")

    monkeypatch.setattr(trigger.module(f"{directory}.pay"), "charge", lambda: "paid")

    assert invoke(account) is None
    assert probe.seen == ["paid"]


def test_an_earlier_patch_stops_the_load_under_any_name_of_the_module(account, write, probe):
    write({"src/pay.py": PAY, "src/app.py": app("import pay\npay.charge()", "1")}, ["src"])
    importlib.import_module("src.pay").charge = lambda: None

    with pytest.raises(RuntimeError, match=r'replaced src.pay.charge.*trigger.module\("pay"\).charge'):
        account.trigger("First", "src/app.handler")
    assert probe.seen == []


def test_a_patch_is_noticed_in_a_late_import_whose_error_is_swallowed(account, write, probe):
    inside = "with contextlib.suppress(Exception): import pay; pay.charge()"
    write({"pay.py": PAY, "app.py": app("import contextlib", "1", inside)})

    with mock.patch("pay.charge"):
        account.trigger("First", "app.handler")
        assert "replaced pay.charge" in invoke(account)
    assert "charged" not in probe.seen


def test_decorators_settings_and_patches_elsewhere_are_not_refused(account, write, probe, monkeypatch):
    pay = """
        import contextlib, os, shutil
        URL, client = os.environ.get("QUEUE_URL"), None
        def traced(function): return function if URL else lambda: function()
        @traced
        def charge(): return URL, shutil.which("x")
        @contextlib.contextmanager
        def session(): yield
        log = print if URL else repr
        """
    write({"pay.py": pay, "other/pay.py": PAY, "app.py": app("import pay", "pay.charge()")})
    monkeypatch.setattr("pay.URL", "only for the test")
    monkeypatch.setattr("pay.shutil.which", lambda name: "patched")
    monkeypatch.setattr("other.pay.charge", print)
    sys.modules["pay"].client = mock.Mock()  # as if an earlier test had filled a cache

    account.trigger("First", "app.handler")

    assert invoke(account) is None
    assert probe.seen == [(account.queue_url("OutA"), "patched")]
    assert account.warnings() == []
