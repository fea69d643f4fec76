"""Accounts that a SAM template declares."""

import os
import queue
import shutil
from pathlib import Path

import boto3
import pytest

from pytest_polyqueue import Polyqueue, PolyqueueWarning

TEMPLATE = Path(__file__).with_name("template.yaml")


def test_a_handler_runs_as_the_templates_function():
    with pytest.warns(PolyqueueWarning, match="Nightly"):
        account = Polyqueue(os.environ["POLYQUEUE_URL"], queues=TEMPLATE, parameters={"Stage": "test"})
    with account:
        environment = account.environment("Billing")
        assert environment["QUEUE_URL"] == account.queue_url("Orders") == account.queue_url("orders-test")
        assert account.queue_url("Jobs").endswith("/Jobs")
        assert dict(environment) == {"QUEUE_URL": environment["QUEUE_URL"]}
        assert environment.get("OTHER") is None
        with pytest.raises(ValueError, match=r"Cannot read TABLE: .*template.yaml:20:"):
            environment.get("TABLE")

        records = queue.Queue()
        account.trigger("Billing", lambda event, context: records.put(event["Records"][0]))
        boto3.client("sqs", **account.aws).send_message(QueueUrl=environment["QUEUE_URL"], MessageBody="42")
        assert records.get(timeout=60)["body"] == "42"
        boto3.client("sns", **account.aws).publish(TopicArn=account.topic_arn("News"), Message="ü")
        assert records.get(timeout=60)["Sns"]["Message"] == "ü"


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_a_file_loads_in_any_unicode_encoding(tmp_path, encoding):
    (tmp_path / "queues.yaml").write_text("oci: {compartmentId: c, queues: [{displayName: Größe}]}", encoding)

    with Polyqueue(os.environ["POLYQUEUE_URL"], queues=tmp_path / "queues.yaml") as account:
        assert account.queue_id("Größe").startswith("ocid1.queue")


def test_a_file_in_another_encoding_is_refused_by_name(tmp_path):
    (tmp_path / "queues.yaml").write_text("# Größe", "cp1252")

    with pytest.raises(ValueError, match=r"queues.yaml.*UTF-8"):
        Polyqueue(os.environ["POLYQUEUE_URL"], queues=tmp_path / "queues.yaml")


def test_parameters_come_from_the_settings_and_the_marker_and_the_template_is_reported_once(project):
    shutil.copy(TEMPLATE, project.path)
    project.makeini("[pytest]\npolyqueue_queues = template.yaml\npolyqueue_parameters = Stage=shared")
    project.makepyfile(
        """
        import pytest

        def test_shared(polyqueue):
            assert polyqueue.topic_arn("News").endswith(":news-shared")

        @pytest.mark.polyqueue(parameters={"table": "a=b"})
        def test_more(polyqueue):
            assert dict(polyqueue.environment("Billing")) == {
                "QUEUE_URL": polyqueue.queue_url("orders-shared"), "TABLE": "a=b"
            }

        @pytest.mark.polyqueue(queues="template.yaml", parameters={"Stage": "own"})
        def test_own(polyqueue):
            assert polyqueue.topic_arn("News").endswith(":news-own")
        """
    )

    result = project.runpytest_subprocess()

    result.assert_outcomes(passed=3, warnings=1)
    result.stdout.fnmatch_lines(["*PolyqueueWarning: template.yaml:*Nightly*"])
    assert result.stdout.str().count("Polyqueue: Loaded 3 queues") == 1


def test_an_application_can_be_a_cdk_directory_or_a_list_of_files(project):
    shutil.copytree(Path(__file__).parents[3] / "src/test/resources/templates/cdk-app", project.path / "cdk.out")
    project.makeini(
        """
        [pytest]
        polyqueue_queues =
            cdk.out/Billing.template.json
            cdk.out/Messaging.template.json
        polyqueue_parameters =
            AWS::AccountId=111122223333
            AWS::Region="eu-west-1"
        """
    )
    project.makepyfile(
        """
        import pytest

        def test_list(polyqueue):
            assert polyqueue.environment("Biller")["ORDERS_URL"] == polyqueue.queue_url("Orders")
            assert polyqueue.environment("Biller")["TOPIC_ARN"] == polyqueue.topic_arn("events")

        @pytest.mark.polyqueue(queues="cdk.out")
        def test_directory(polyqueue):
            test_list(polyqueue)
        """
    )

    project.runpytest_subprocess().assert_outcomes(passed=2)
