"""polyqueue_shared_modules, and the test libraries that must reach a named handler."""

import contextlib
import importlib
import shutil
import sys

import pytest
from test_modules import CONFIG, PAY, TEMPLATE, account, app, invoke, own_urls, probe, run_both, write

from pytest_polyqueue.sharing import sharing

__all__ = ["account", "probe", "write"]  # fixtures

# Like an ORM's model or a metric
MODELS = """
import probe
if hasattr(probe, "table"): raise ValueError("Table is already defined")
probe.table = "orders"
"""


@pytest.fixture
def share(tmp_path):
    with contextlib.ExitStack() as stack:
        yield lambda *paths: stack.enter_context(sharing(tmp_path, list(paths)))


def test_a_handler_sees_what_the_tests_set_up_in_listed_modules(project):
    shutil.copy(TEMPLATE, project.path)
    project.makeini("""
        [pytest]
        pythonpath = .
        polyqueue_queues = functions.yaml
        polyqueue_shared_modules =
            billing/db.py
            billing/pay.py
            billing/unused.py
        """)
    project.makepyfile(
        **{
            "billing/unused": "raise ImportError",
            "billing/db": "import sys\nassert not hasattr(sys, 'table')\nsys.table = URL = 'real'\nreceivers = []",
            "billing/pay": "DRY_RUN = False\ndef charge(): return 'real'",
            "billing/app": "import db, pay\ndef handler(*_): db.receivers.pop()((db.URL, pay.DRY_RUN, pay.charge()))",
            "test_billing": """
                import boto3, pytest
                from billing import db, pay

                @pytest.fixture(autouse=True)
                def fakes(monkeypatch):
                    db.URL = "test"
                    monkeypatch.setattr(pay, "DRY_RUN", True)
                    monkeypatch.setattr(pay, "charge", lambda: "fake")

                @pytest.mark.parametrize("run", [1, 2])
                def test_billing(polyqueue, run):
                    signals = []
                    db.receivers.append(signals.append)
                    polyqueue.trigger("Second", "billing/app.handler")
                    boto3.client("sqs").send_message(QueueUrl=polyqueue.queue_url("B"), MessageBody="a")
                    polyqueue.expect("B", "deleted,invokeFailed", wait=60)
                    assert signals == [("test", True, "fake")]
                """,
        }
    )

    project.runpytest_subprocess().assert_outcomes(passed=2, warnings=0)


@pytest.mark.parametrize(("path", "error"), [("shop.models", "no such file"), ("shop/__init__.py", "its directory")])
def test_a_path_that_cannot_be_shared_is_an_error(write, share, path, error):
    write({"shop/__init__.py": "", "shop/models.py": ""})

    with pytest.raises(pytest.UsageError, match=error):
        share(path)


@pytest.mark.parametrize("listed", [["one/models.py"], ["one/models.py", "two/models.py"], ["one", "two"]])
def test_functions_never_get_each_others_modules(account, write, probe, share, listed):
    for name in ("one", "two"):
        write({f"{name}/app.py": app("import db, models", "models"), f"{name}/models.py": f"NAME = '{name}'"})
    write({"layer/db.py": ""})
    share("layer", *listed)

    run_both(account, "one/app.handler", "two/app.handler")

    assert [models.NAME for models in probe.seen] == ["one", "two", "one"]
    assert importlib.import_module("one.models") is probe.seen[0]


@pytest.mark.parametrize("test_first", [True, False])
@pytest.mark.parametrize("package", [{"shop/__init__.py": ""}, {"shop/__init__.py": "from . import models"}, {}])
def test_a_listed_module_is_shared_while_its_package_is_copied(account, write, probe, share, test_first, package):
    handler = app("import shop.models, shop.config", "(shop.models, shop.db, shop.config.URL)")
    models = MODELS + "from . import db, config"
    write({**package, "shop/models.py": models, "shop/db.py": "", "shop/config.py": CONFIG, "shop/app.py": handler})
    share("shop/models.py", "shop/db.py")
    if test_first:
        importlib.import_module("shop.models")

    run_both(account, "shop.app.handler")

    shop = __import__("shop.models")
    assert probe.seen == [(shop.models, shop.db, url) for url in own_urls(account)]
    assert (None if test_first else account.queue_url("OutA")) == shop.models.config.URL


@pytest.mark.parametrize("test_first", [True, False])
def test_a_package_with_two_names_is_loaded_once(account, write, probe, share, test_first):
    package = {"__init__": "from .session import session", "session": "session = 1", "sql/a": MODELS, "sql/b": ""}
    write({f"src/db/{name}.py": text for name, text in package.items()})
    write({"src/app.py": app("import db.session, db.sql.a", "(db, db.session, db.sql.a)")})
    share("src/db")
    if test_first:
        importlib.import_module("src.db.sql.b")

    run_both(account, "src/app.handler")

    db = __import__("src.db.sql.b").db
    assert db.sql.b
    assert probe.seen == [(db, 1, importlib.import_module("src.db.sql.a"))] * 3


@pytest.mark.parametrize("test_first", [True, False])
def test_a_module_with_two_names_leaves_other_packages_alone(account, write, probe, share, test_first):
    write({"billing/db.py": "", "common/__init__.py": "", "common/models.py": MODELS})
    write({"billing/app.py": app("import db, common.models", "(db, common.models)")})
    share("billing/db.py", "common/models.py")

    def import_both():
        return __import__("billing.db").db, __import__("common.models").models

    if test_first:
        import_both()

    run_both(account, "billing/app.handler")

    assert probe.seen == [import_both()] * 3


def test_a_logger_finds_its_callers_module(account, write, probe):
    logger = "import inspect\ndef caller(): return inspect.getmodule(inspect.currentframe()).__name__"
    write({"billing/app.py": app(logger, "caller()")})
    own = importlib.import_module("billing.app")

    for _ in range(2):
        with account.trigger("First", "billing/app.handler"):
            assert invoke(account) is None
            assert own.caller() == "billing.app"

    assert probe.seen == ["app", "app"]


def test_a_package_whose_first_name_is_taken_is_an_error(account, write, share):
    write({"src/db/__init__.py": "", "db.py": "", "src/app.py": app("import db", "1")})
    share("src/db")
    account.trigger("First", "src/app.handler")

    with pytest.raises(ImportError, match="first imported as db"):
        importlib.import_module("src.db")


def test_type_hints_work_under_another_name_and_import_hook(account, write, probe, share, monkeypatch):
    write({"src/models.py": "class Order: item: 'Item'\nclass Item: pass"})
    write({"src/app.py": app("import models, typing", "typing.get_type_hints(models.Order)")})
    share("src/models.py")
    monkeypatch.setattr(sys, "meta_path", [importlib.machinery.PathFinder, *sys.meta_path])
    models = importlib.import_module("src.models")

    run_both(account, "src/app.handler")

    assert probe.seen == [{"item": models.Item}] * 3


def test_a_listed_module_can_be_found_between_triggers(account, write, share):
    write({"clock.py": "", "app.py": app("import clock", "1")})
    share("clock.py")

    with account.trigger("First", "app.handler") as trigger:
        clock = trigger.module("clock")

    assert clock in sys.modules.values()


def test_a_second_copy_that_fails_gets_advice(account, write):
    write({"models.py": MODELS, "app.py": app("import models", "1"), "late.py": app("", "1", "import models")})
    account.trigger("First", "app.handler").stop()

    with pytest.raises(ValueError, match="already defined") as failure:
        account.trigger("First", "app.handler")
    account.trigger("First", "late.handler")

    assert "already defined" in invoke(account)
    for advice in (failure.value.__notes__, account.warnings()):
        assert "models.py. If that module can be loaded only once, list it in polyqueue_shared_modules" in advice[-1]


def test_a_first_load_that_fails_gets_no_advice(account, write):
    write({"models.py": "1 / 0", "app.py": app(CONFIG + "if URL: import models", "1")})
    importlib.import_module("app")

    for _ in range(2):
        with pytest.raises(ZeroDivisionError) as failure:
            account.trigger("First", "app.handler")
        assert not hasattr(failure.value, "__notes__")


def test_a_refused_patch_names_the_setting(account, write, monkeypatch):
    write({"pay.py": PAY, "app.py": app("import pay", "1")})
    monkeypatch.setattr("pay.charge", print)

    with pytest.raises(RuntimeError, match=r"pay\.py in polyqueue_shared_modules$"):
        account.trigger("First", "app.handler")


def test_a_tool_that_searches_all_modules_reaches_a_handler_until_it_stops(account, write, probe):
    write({"app.py": app("polyqueue_now = 'real'", "polyqueue_now")})
    trigger = account.trigger("First", "app.handler")

    def search():  # as freezegun does
        return [each for each in list(sys.modules.values()) if "polyqueue_now" in getattr(each, "__dict__", ())]

    for module in search():
        module.polyqueue_now = "frozen"

    assert invoke(account) is None
    assert probe.seen == ["frozen"]
    trigger.stop()
    trigger.module("app")  # another turn
    assert search() == []


@pytest.mark.parametrize("mode", ["shared", "per-test"])
def test_each_test_starts_with_its_accounts_keys(project, mode):
    project.makeini(f"[pytest]\npolyqueue_queues = queues.yaml\npolyqueue_account = {mode}")
    project.makepyfile(f"""
        import boto3, os, pytest

        @pytest.fixture(scope="module")
        def tables():
            os.environ.update(AWS_DEFAULT_REGION="eu-west-1", AWS_ACCESS_KEY_ID="tables")

        @pytest.fixture
        def aws_credentials():
            os.environ.update(AWS_ACCESS_KEY_ID="testing", AWS_SECRET_ACCESS_KEY="testing", AWS_SESSION_TOKEN="testing")

        @pytest.fixture
        def chosen_key(monkeypatch):
            monkeypatch.setenv("AWS_ACCESS_KEY_ID", "chosen")

        def sqs():
            return boto3.client("sqs", region_name="us-east-1")

        def test_moto(aws_credentials):
            sqs()
            assert os.environ["AWS_ACCESS_KEY_ID"] == "testing"

        def test_later(polyqueue):
            sqs().get_queue_url(QueueName="orders")

        def test_both(polyqueue, aws_credentials):
            sqs().get_queue_url(QueueName="orders")

        def test_choice(polyqueue, chosen_key):
            assert os.environ["AWS_ACCESS_KEY_ID"] == "chosen"

        def test_region(polyqueue, tables):
            sqs().get_queue_url(QueueName="orders")
            assert os.environ["AWS_DEFAULT_REGION"] == "{"eu-west-1" if mode == "shared" else "us-east-1"}"

        def test_without_polyqueue(tables):
            assert os.environ["AWS_ACCESS_KEY_ID"] == "tables"
        """)

    project.runpytest_subprocess().assert_outcomes(passed=6)
