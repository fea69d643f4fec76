"""The SDK's share of test_plugin.py: a new client and one send, to an existing queue on the server at BENCH_URL."""

import os

import boto3

session = boto3.Session("any", "any", region_name="us-east-1")


def new_client():
    return session.client("sqs", endpoint_url=os.environ["BENCH_URL"])


QUEUE = new_client().create_queue(QueueName="alone")["QueueUrl"]


def test_alone():
    new_client().send_message(QueueUrl=QUEUE, MessageBody='{"id": 42}')
