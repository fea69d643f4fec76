"""The plugin's fixtures, settings and hooks."""

import contextlib
import functools
import os
import shutil
import sys
import weakref
from collections.abc import Callable, Generator, Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

import pytest

from . import teardown, workers
from .client import CheckFailed, Polyqueue, PolyqueueWarning
from .environment import (
    clients_without_account,
    dead_endpoints,
    dummy_keys,
    keeping_keys_under_moto,
    pointing_at,
    sharing_botocore_models,
    using_keys,
)
from .moto_requests import leaving_requests_to_moto
from .server import Server
from .settings import chosen_settings, template_parameters
from .sharing import SETTING, sharing
from .trigger import Trigger

# Tells the workers of pytest-xdist the settings of the server that they inherit
APPLIED_SETTINGS = "_POLYQUEUE_APPLIED"
ACCOUNT_MODES = ("per-test", "shared", "default")
MOTO_KEY = "testing"  # the placeholder in the fixture from moto's tutorial
# The pytest options that run no tests, so that no server is needed
LISTING_OPTIONS = (
    *("collectonly", "help", "version", "markers", "cacheshow"),
    *("showfixtures", "show_fixtures_per_test", "setupplan"),
)
FOREIGN_CLIENT = (
    "An SQS or SNS client was created without a Polyqueue account, for example at import time, so it could call AWS."
    " Create the client inside the test, or add polyqueue_queues = queues.yaml or polyqueue_account = shared to your"
    " pytest configuration, which sets up Polyqueue before any import"
)


class Switch:
    """A context manager that is entered in one hook and left in another."""

    def __init__(self, context: Callable[[], contextlib.AbstractContextManager[None]]) -> None:
        self._context = context
        self._entered = contextlib.ExitStack()
        self.is_on = False

    def turn(self, on: bool) -> None:
        if not on:
            self._entered.close()
        elif not self.is_on:
            self._entered.enter_context(self._context())
        self.is_on = on


class Run:
    """The state of a pytest run: the server and the session's account. Each is created on first use."""

    def __init__(self, config: pytest.Config) -> None:
        self._config = config
        self._cleanup = contextlib.ExitStack()
        config.add_cleanup(self._cleanup.close)
        self._cleanup.enter_context(sharing(config.rootpath, config.getini(SETTING)))
        self._url = os.environ.get("POLYQUEUE_URL")
        self._unapplied_settings = ""
        self._start_failure: RuntimeError | None = None
        self._session_account: Polyqueue | None = None
        self._dummy_keys = Switch(dummy_keys)
        self._dead_endpoints = Switch(dead_endpoints)
        self._has_had_account = False
        self._cleanup.callback(self._end)
        self._endpoint: str | None = None  # that of the accounts
        self.foreign_clients: weakref.WeakSet[Any] = weakref.WeakSet()  # they have no account, and maybe real keys
        self.refused_call: str | None = None  # a foreign client's operation in the running test
        self.test_uses_polyqueue: bool | None = None  # None while no test is running
        self._cleanup.enter_context(
            leaving_requests_to_moto(lambda: self._endpoint if self.test_uses_polyqueue is False else None)
        )
        self.fixture_keys = contextlib.ExitStack()  # gives the running test's fixtures the account's keys
        self.fixture_names: set[str] = set()  # the fixtures of the tests that use Polyqueue
        self.live_fixtures: set[object] = set()  # those that are set up and outlast a test
        self.notes: dict[str, None] = {}  # what the server said about the templates, in order
        self._template_warnings: dict[str, bool] = {}  # whether a test has reported each
        default_mode = "shared" if config.getini("polyqueue_queues") else "per-test"
        self.mode = config.getini("polyqueue_account") or default_mode
        if self.mode not in ACCOUNT_MODES:
            raise pytest.UsageError(f"polyqueue_account must be one of {', '.join(ACCOUNT_MODES)}, not {self.mode!r}")

    def isolate(self, *, keys: bool = True, endpoints: bool = True) -> None:
        """Chooses whether code without an account gets dummy keys and dead endpoints, or the developer's own."""
        if self._session_account:  # its variables stay until the run ends
            return
        if keys and not self._dummy_keys.is_on:
            self._dummy_keys.turn(True)
            self.guard_foreign_clients()
        self._dummy_keys.turn(keys)
        self._dead_endpoints.turn(endpoints)

    def guard_foreign_clients(self) -> None:
        """Makes clients without an account fail in Polyqueue tests, and keeps them offline after any account."""
        for client in clients_without_account().difference(self.foreign_clients):
            self.foreign_clients.add(client)
            client.meta.events.register_first("before-call.*.*", self._refuse_in_polyqueue_test)
            # No event will do, because botocore emits them all even if moto answers the request
            http = client._endpoint.http_session
            http.send = functools.partial(self._send_before_any_account, http.send)

    def _send_before_any_account(self, send: Callable[[Any], object], request: Any) -> object:
        if self._has_had_account:  # the caller may be a thread or an exit handler that a Polyqueue test has left behind
            raise RuntimeError(FOREIGN_CLIENT)
        return send(request)

    def _refuse_in_polyqueue_test(self, model: Any, **_: object) -> None:
        if self.test_uses_polyqueue:
            self.refused_call = model.name
            raise RuntimeError(FOREIGN_CLIENT)

    def _end(self) -> None:
        """Stays isolated after any account, because the application's threads and exit handlers outlive the run."""
        self._session_account = None
        self.isolate(keys=self._has_had_account, endpoints=self._has_had_account)
        if self._has_had_account:
            ENDED_RUNS.append(self)

    def url(self) -> str:
        if self._start_failure:  # rather than let every test wait for the same failure
            raise RuntimeError(str(self._start_failure))
        settings = chosen_settings(self._config.getini("polyqueue_settings"))
        if not self._url:
            try:
                server = Server(self._notify, settings)
            except RuntimeError as failure:
                self._start_failure = failure
                raise
            self._cleanup.callback(server.stop)
            self._url = server.url
            # The workers of pytest-xdist inherit this, and so share the server
            inherited = self._cleanup.enter_context(pytest.MonkeyPatch.context())
            inherited.setenv("POLYQUEUE_URL", server.url)
            inherited.setenv(APPLIED_SETTINGS, str(settings))
        elif settings and str(settings) not in (os.environ.get(APPLIED_SETTINGS), self._unapplied_settings):
            self._unapplied_settings = str(settings)
            self._notify(
                f"Polyqueue cannot apply {', '.join(settings)}, because its server is already running."
                " Apply these settings when you start that server"
            )
        return self._url

    def _notify(self, line: str) -> None:
        capture = self._config.pluginmanager.getplugin("capturemanager")
        with capture.global_and_fixture_disabled() if capture else contextlib.nullcontext():
            print(line, file=sys.stderr, flush=True)

    def create_account(
        self,
        queues: str | Path | Sequence[str | Path] | None = None,
        *,
        parameters: Mapping[str, str] | None = None,
        default: bool = False,
    ) -> Polyqueue:
        self._has_had_account = True
        if not queues:  # the configured parameters belong to the configured template
            queues = self._config.getini("polyqueue_queues")
            parameters = {**template_parameters(self._config.getini("polyqueue_parameters")), **(parameters or {})}
        account = Polyqueue(
            self.url(),
            queues=queues,
            parameters=parameters,
            account="default" if default else None,
            reset_timeout=self._config.getini("polyqueue_reset_timeout") or None,
            _root=self._config.rootpath,
            _report=self._remember,
        )
        self._endpoint = account.endpoint
        return account

    def _remember(self, notes: list[str], warnings: list[str]) -> None:
        self.notes |= dict.fromkeys(notes)
        self._template_warnings = dict.fromkeys(warnings, False) | self._template_warnings

    def take_template_warnings(self) -> list[str]:
        """Returns each warning only once in a run."""
        new = [warning for warning, reported in self._template_warnings.items() if not reported]
        self._template_warnings |= dict.fromkeys(new, True)
        return new

    def session_account(self) -> Polyqueue:
        if not self._session_account:
            account = self._cleanup.enter_context(self.create_account(default=self.mode == "default"))
            self.isolate(endpoints=False)
            self._session_account = account
            self.point_at_session_account()
        return self._session_account

    def point_at_session_account(self) -> None:
        if self._session_account:
            self._cleanup.enter_context(pointing_at(self._session_account))

    def restore_keys(self, node: pytest.Item | pytest.Collector) -> contextlib.ExitStack:
        """In a Polyqueue test, sets its account's keys again, until the result is closed."""
        undo = contextlib.ExitStack()
        if self.test_uses_polyqueue and (account := node.stash.get(ACCOUNT, self._session_account)):
            undo.enter_context(using_keys(account))
        return undo

    def set_teardown(self, on: bool = True) -> None:
        """Surrounds a class, module or session fixture's teardown, whose tests may not need or allow a connection."""
        if account := self._session_account:
            with contextlib.suppress(OSError, RuntimeError):
                if on:
                    account._begin_teardown()
                else:
                    account._end_teardown()

    def session_triggers(self) -> set[Trigger]:
        return set(self._session_account._triggers if self._session_account else ())


ENDED_RUNS: list[Run] = []  # collecting them as garbage would turn their switches off
RUN = pytest.StashKey[Run]()
ACCOUNT = pytest.StashKey[Polyqueue]()
PASSED = pytest.StashKey[bool]()


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addini(
        "polyqueue_queues",
        "The queue files, templates or cdk.out directory for the tests, one per line, relative to the root directory",
        type="linelist",
    )
    parser.addini("polyqueue_parameters", "That template's parameters and imports, such as Stage=test", type="linelist")
    parser.addini(
        "polyqueue_account",
        "shared: one account, set up before any import and reset after each test (the default with polyqueue_queues);"
        " per-test: a new account for each test (the default otherwise); default: the server's default accounts",
    )
    parser.addini("polyqueue_settings", "Server settings, such as POLYQUEUE_SQS_STRICT=true", type="linelist")
    parser.addini(
        SETTING,
        "The files and directories that named handlers share with tests, one per line, relative to the root directory",
        type="linelist",
    )
    parser.addini("polyqueue_reset_timeout", "How long a reset waits for in-flight messages, such as 3s")


@pytest.hookimpl(tryfirst=True)
def pytest_load_initial_conftests(early_config: pytest.Config) -> None:
    """Runs before conftest.py and plugins such as pytest-django, which may import the application."""
    try:
        _set_up(early_config, early_config.known_args_namespace)
    except KeyboardInterrupt:  # pytest handles it only once the session has begun, and would print a traceback
        print(" KeyboardInterrupt ".center(shutil.get_terminal_size().columns, "!"))
        raise SystemExit(pytest.ExitCode.INTERRUPTED) from None


@pytest.hookimpl(specname="pytest_load_initial_conftests")
def pytest_load_initial_conftests_later(early_config: pytest.Config) -> None:
    """Runs before conftest.py too, but after plugins such as pytest-env, which may have set other keys."""
    early_config.stash[RUN].point_at_session_account()


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line(
        "markers",
        "polyqueue(queues=None, parameters=None): give the test its own account, from this queue file or template",
    )
    if RUN not in config.stash:  # the plugin was loaded late, by pytest_plugins
        _set_up(config, config.option)


def _set_up(config: pytest.Config, options: object) -> None:
    workers.install()
    run = config.stash[RUN] = Run(config)
    run.isolate()  # only the collection will tell whether a test uses Polyqueue
    if run.mode != "per-test" and not any(getattr(options, name, None) for name in LISTING_OPTIONS):
        try:
            run.session_account()
        except (OSError, RuntimeError, ValueError) as error:
            raise pytest.UsageError(str(error)) from error


@pytest.hookimpl(optionalhook=True)
def pytest_xdist_setupnodes(config: pytest.Config) -> None:
    """Lets the workers inherit the developer's variables, for tests without Polyqueue. Each worker isolates itself."""
    config.stash[RUN].isolate(keys=False, endpoints=False)


@pytest.hookimpl(wrapper=True)
def pytest_sessionstart(session: pytest.Session) -> Generator[None]:
    yield  # pytest-xdist starts its workers
    session.config.stash[RUN].isolate()


def pytest_collection_finish(session: pytest.Session) -> None:
    run = session.config.stash[RUN]
    tests = list(filter(_uses_polyqueue, session.items))
    run.fixture_names = {name for test in tests for name in getattr(test, "fixturenames", ())}
    if run.mode != "per-test" and tests and not any(getattr(session.config.option, n, None) for n in LISTING_OPTIONS):
        run.url()  # says if conftest.py or a plugin has chosen settings after the start
    if run.mode == "per-test" and tests:
        run.guard_foreign_clients()


@pytest.hookimpl(wrapper=True)
def pytest_runtest_protocol(item: pytest.Item) -> Generator[None, object, object]:
    """Isolates a test that uses Polyqueue, with all its fixtures. Other tests get their own variables back."""
    run = item.config.stash[RUN]
    run.test_uses_polyqueue = _uses_polyqueue(item)
    run.refused_call = None
    if run.test_uses_polyqueue:
        run.isolate()
    else:  # a live fixture may be an application, which can create a client at any time
        run.isolate(keys=bool(run.live_fixtures), endpoints=False)
    run.fixture_keys = run.restore_keys(item)
    has_account = run.test_uses_polyqueue or run.mode != "per-test"
    try:
        if not has_account:
            return (yield)
        with keeping_keys_under_moto(), sharing_botocore_models():
            return (yield)
    finally:
        run.fixture_keys.close()
        run.test_uses_polyqueue = None


@pytest.hookimpl(wrapper=True, specname="pytest_runtest_call")
def pytest_runtest_call_with_foreign_clients(item: pytest.Item) -> Generator[None]:
    """Fails a test in which a client was refused, even if the application has swallowed the error."""
    __tracebackhide__ = True
    run = item.config.stash[RUN]
    if run.test_uses_polyqueue and run.foreign_clients:  # pytest shows this only with a failure
        item.add_report_section("call", "Polyqueue hint", FOREIGN_CLIENT)
    yield
    if run.refused_call:
        pytest.fail(f"{run.refused_call} was blocked. {FOREIGN_CLIENT}", pytrace=False)


@pytest.hookimpl(wrapper=True, specname="pytest_fixture_setup")
def pytest_fixture_setup_with_triggers(request: pytest.FixtureRequest) -> Generator[None, object, object]:
    """Lets a trigger last as long as the class, module or session fixture that attaches it."""
    if request.scope == "function":
        return (yield)
    run = request.config.stash[RUN]
    earlier = run.session_triggers()
    result = yield
    for trigger in run.session_triggers() - earlier:
        trigger._outlives_tests = True
        request.addfinalizer(trigger.stop)
    return result


@pytest.hookimpl(wrapper=True)
def pytest_fixture_setup(
    fixturedef: pytest.FixtureDef[object], request: pytest.FixtureRequest
) -> Generator[None, object, object]:
    """Watches class, module and session fixtures, which are set up before a test's account exists."""
    run = request.config.stash[RUN]
    is_shared = request.scope != "function" and request.fixturename in run.fixture_names
    if run.mode != "per-test" or not is_shared or _is_installed(fixturedef.func):
        return (yield)
    run.isolate()  # also if the first test to need the fixture does not use Polyqueue
    run.live_fixtures.add(fixturedef)
    request.addfinalizer(lambda: run.live_fixtures.discard(fixturedef))
    result = yield
    run.guard_foreign_clients()
    run.isolate(endpoints=bool(run.test_uses_polyqueue))
    return result


@pytest.hookimpl(wrapper=True, specname="pytest_fixture_setup")
def pytest_fixture_setup_with_keys(request: pytest.FixtureRequest) -> Generator[None, object, object]:
    """A test's own fixtures may choose other keys. But moto accepts any, so its placeholder is no such choice."""
    result = yield
    if os.environ.get("AWS_ACCESS_KEY_ID") == MOTO_KEY:
        run = request.config.stash[RUN]
        request.addfinalizer(run.fixture_keys.enter_context(run.restore_keys(request.node)).close)
    return result


def _is_installed(fixture: Callable[..., object]) -> bool:
    """Whether a fixture belongs to pytest or a library, as ``tmp_path_factory`` does, and so starts no application."""
    file = getattr(sys.modules.get(fixture.__module__), "__file__", None) or ""
    return not {"site-packages", "dist-packages"}.isdisjoint(Path(file).parts)


def _uses_polyqueue(item: pytest.Item) -> bool:
    fixtures = getattr(item, "fixturenames", ())
    return "polyqueue" in fixtures or "polyqueue_session" in fixtures or bool(item.get_closest_marker("polyqueue"))


@pytest.fixture(scope="session")
def polyqueue_session(pytestconfig: pytest.Config) -> Polyqueue:
    """The account that all tests share. Use it in fixtures that start an application once per module or session."""
    return pytestconfig.stash[RUN].session_account()


@pytest.fixture
def polyqueue(request: pytest.FixtureRequest) -> Iterator[Polyqueue]:
    """The test's account, with its clock, faults and checks. The AWS_* and ALIBABA_CLOUD_* variables point at it.

    After the test, a shared account is reset, and an account created for this test is deleted. Each warning
    about the account is reported as a ``PolyqueueWarning``.
    """
    run = request.config.stash[RUN]
    marker = request.node.get_closest_marker("polyqueue")
    if marker is None and (run.mode != "per-test" or "polyqueue_session" in request.fixturenames):
        account = request.node.stash[ACCOUNT] = run.session_account()
        yield account
        warnings = _finish_test(request.node, account, delete=False)
    else:
        account = run.create_account(*marker.args, **marker.kwargs) if marker else run.create_account()
        request.node.stash[ACCOUNT] = account
        with pointing_at(account), account:
            yield account
            warnings = _finish_test(request.node, account, delete=True)
    # Last, because pytest's filters can turn a warning into an error
    for warning in run.take_template_warnings() + warnings:
        request.node.warn(PolyqueueWarning(warning))


def _finish_test(item: pytest.Item, account: Polyqueue, *, delete: bool) -> list[str]:
    """Returns the warnings. Verifies a passed test again, because a consumer may have finished in a teardown."""
    __tracebackhide__ = True
    return account._finish_test(verify=item.stash.get(PASSED, False), delete=delete)


@pytest.fixture(autouse=True)
def _polyqueue_first(request: pytest.FixtureRequest) -> Iterator[None]:
    """Sets up the account before a test's other fixtures, so that it is also torn down after them."""
    run = request.config.stash[RUN]
    run.fixture_keys.close()
    if _uses_polyqueue(request.node):
        request.getfixturevalue("polyqueue")
    with run.restore_keys(request.node):
        yield


@pytest.hookimpl(wrapper=True)
def pytest_runtest_call(item: pytest.Item) -> Generator[None]:
    """Fails a test that proves nothing: a fault hit no request, or a consumer accepted a dead letter too late."""
    __tracebackhide__ = True
    item.stash[PASSED] = False  # a plugin may run a test again
    account = item.stash.get(ACCOUNT, None)
    if teardown.can_add_finalizers(item):
        teardown.expect(item)
    with teardown.announced_in_unittest(item, account):
        yield
    if account and account._needs_verifying:  # now, so that pytest reports a failure and not an error
        account.verify_faults()
    item.stash[PASSED] = True


@pytest.hookimpl(wrapper=True, specname="pytest_fixture_setup")
def pytest_fixture_setup_with_teardown(
    fixturedef: pytest.FixtureDef[object], request: pytest.FixtureRequest
) -> Generator[None, object, object]:
    """Lets long polls wait in full during a fixture's setup, and notes whether it has a teardown."""
    run = request.config.stash[RUN]
    run.set_teardown(False)
    if not teardown.may_stop_consumer(fixturedef):
        return (yield)
    teardown.expect(request.node)
    result = yield
    if request.scope != "function":  # another parameter or an interrupt ends it outside a test's teardown
        request.addfinalizer(run.set_teardown)
    return result


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_teardown(item: pytest.Item, nextitem: pytest.Item | None) -> None:
    """Ends long polls before the user's teardowns. The finalizer that is added last runs first."""
    staying = nextitem.listchain() if nextitem else []
    for node in item.listchain()[:-1]:
        if node not in staying and teardown.is_expected(node):
            node.addfinalizer(item.config.stash[RUN].set_teardown)
    if ACCOUNT in item.stash and teardown.is_expected(item):
        item.addfinalizer(item.stash[ACCOUNT]._begin_teardown)


@pytest.hookimpl(tryfirst=True)
def pytest_sessionfinish(session: pytest.Session) -> None:
    """A plugin or conftest.py may stop a worker in its own hook."""
    session.config.stash[RUN].set_teardown()


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(
    item: pytest.Item, call: pytest.CallInfo[None]
) -> Generator[None, pytest.TestReport, pytest.TestReport]:
    """Adds the latest events and requests to a failure, unless it is a failed check, which already has them."""
    report = yield
    if notes := item.config.stash[RUN].notes:  # on the report, which pytest-xdist sends to its controller
        report.polyqueue_notes = list(notes)  # type: ignore[attr-defined]
    explained = call.excinfo and call.excinfo.errisinstance(CheckFailed)
    if ACCOUNT in item.stash and report.failed and report.when != "teardown" and not explained:
        try:
            text = item.stash[ACCOUNT].report()
        except (OSError, RuntimeError) as error:
            text = str(error)
        report.sections.append(("Polyqueue", text))
    return report


def pytest_terminal_summary(terminalreporter: Any) -> None:
    """Says once what was loaded from each template."""
    reports = [report for group in terminalreporter.stats.values() for report in group]
    for note in dict.fromkeys(note for report in reports for note in getattr(report, "polyqueue_notes", ())):
        terminalreporter.write_line(f"Polyqueue: {note}")
