"""The same queues, message and assertion as in test_plugin.py, with moto in the test's process."""

import json

import boto3
from moto import mock_aws

ARN = "arn:aws:sqs:us-east-1:123456789012:"


def send_and_check(sqs):
    sqs.create_queue(QueueName="orders-dead")
    policy = {"deadLetterTargetArn": ARN + "orders-dead", "maxReceiveCount": 3}
    url = sqs.create_queue(QueueName="orders", Attributes={"RedrivePolicy": json.dumps(policy)})["QueueUrl"]
    sqs.send_message(QueueUrl=url, MessageBody='{"id": 42}')
    assert json.loads(sqs.receive_message(QueueUrl=url)["Messages"][0]["Body"]) == {"id": 42}


@mock_aws
def test_two():
    send_and_check(boto3.client("sqs", region_name="us-east-1"))


@mock_aws
def test_twenty():
    sqs, sns = (boto3.client(service, region_name="us-east-1") for service in ("sqs", "sns"))
    for number in range(18):
        sqs.create_queue(QueueName=f"other-{number}")
    topic = sns.create_topic(Name="events")["TopicArn"]
    for number in range(10):
        sns.subscribe(TopicArn=topic, Protocol="sqs", Endpoint=f"{ARN}other-{number}")
    send_and_check(sqs)
