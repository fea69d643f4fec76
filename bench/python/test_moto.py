"""The same queues, message and assertion as in test_plugin.py, with moto in the test's process."""

import json

import boto3
from moto import mock_aws


@mock_aws
def test_the_tutorial():
    sqs = boto3.client("sqs", region_name="us-east-1")
    sqs.create_queue(QueueName="orders-dead")
    policy = {"deadLetterTargetArn": "arn:aws:sqs:us-east-1:123456789012:orders-dead", "maxReceiveCount": 3}
    url = sqs.create_queue(QueueName="orders", Attributes={"RedrivePolicy": json.dumps(policy)})["QueueUrl"]
    sqs.send_message(QueueUrl=url, MessageBody='{"id": 42}')
    assert json.loads(sqs.receive_message(QueueUrl=url)["Messages"][0]["Body"]) == {"id": 42}
