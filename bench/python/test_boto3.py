"""Tests that use only boto3, on the server at BENCH_URL."""

import os
import uuid

import boto3
import pytest

session = boto3.Session("any", "any", region_name="us-east-1")
sqs = session.client("sqs", endpoint_url=os.environ["BENCH_URL"])
sns = session.client("sns", endpoint_url=os.environ["BENCH_URL"])


@pytest.fixture
def queue():
    url = sqs.create_queue(QueueName=uuid.uuid4().hex)["QueueUrl"]
    yield url
    sqs.delete_queue(QueueUrl=url)


def consume(queue, count):
    while count:
        messages = sqs.receive_message(QueueUrl=queue, MaxNumberOfMessages=10, WaitTimeSeconds=5)["Messages"]
        entries = [{"Id": str(i), "ReceiptHandle": each["ReceiptHandle"]} for i, each in enumerate(messages)]
        assert not sqs.delete_message_batch(QueueUrl=queue, Entries=entries).get("Failed")
        count -= len(messages)


def test_three_messages(queue):
    for body in "abc":
        sqs.send_message(QueueUrl=queue, MessageBody=body)
        [message] = sqs.receive_message(QueueUrl=queue)["Messages"]
        assert message["Body"] == body
        sqs.delete_message(QueueUrl=queue, ReceiptHandle=message["ReceiptHandle"])


def test_a_hundred_messages(queue):
    for _ in range(10):
        sqs.send_message_batch(QueueUrl=queue, Entries=[{"Id": str(i), "MessageBody": "order"} for i in range(10)])
    consume(queue, 100)


def test_a_topic(queue):
    topic = sns.create_topic(Name=uuid.uuid4().hex)["TopicArn"]
    arn = sqs.get_queue_attributes(QueueUrl=queue, AttributeNames=["QueueArn"])["Attributes"]["QueueArn"]
    sns.subscribe(TopicArn=topic, Protocol="sqs", Endpoint=arn)
    for _ in range(10):
        sns.publish(TopicArn=topic, Message="order")
    consume(queue, 10)
    sns.delete_topic(TopicArn=topic)
