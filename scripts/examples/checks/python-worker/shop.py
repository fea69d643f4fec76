"""Announces orders in a topic, which passes those that cost something to the worker's queue."""

import json

import boto3

import worker

sns = boto3.resource("sns")


def create_topic():
    topic = sns.create_topic(Name="orders")
    attributes = {
        "RawMessageDelivery": "true",
        "FilterPolicy": json.dumps({"amount": [{"numeric": [">", 0]}]}),
    }
    queue = worker.queue("orders")
    statement = {
        "Effect": "Allow",
        "Principal": {"Service": "sns.amazonaws.com"},
        "Action": "sqs:SendMessage",
        "Resource": queue.attributes["QueueArn"],
        "Condition": {"ArnEquals": {"aws:SourceArn": topic.arn}},
    }
    queue.set_attributes(Attributes={"Policy": json.dumps({"Version": "2012-10-17", "Statement": [statement]})})
    topic.subscribe(Protocol="sqs", Endpoint=queue.attributes["QueueArn"], Attributes=attributes)
    return topic


def place(topic, order):
    amount = {"DataType": "Number", "StringValue": str(order["amount"])}
    topic.publish(Message=json.dumps(order), MessageAttributes={"amount": amount})
