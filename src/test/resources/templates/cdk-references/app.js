// The source of weak/ and strong/, which aws-cdk-lib 2.278.0 synthesized. cdk.json has all the flags of a new project.
//   cdk synth -o weak
//   cdk synth -o strong -c @aws-cdk/core:defaultCrossStackReferences=strong
// Only the templates and the manifests are kept, without the manifests' report on feature flags.
const { App, Stack } = require('aws-cdk-lib');
const { Code, Function, Runtime } = require('aws-cdk-lib/aws-lambda');
const { SqsEventSource } = require('aws-cdk-lib/aws-lambda-event-sources');
const { Topic } = require('aws-cdk-lib/aws-sns');
const { SqsSubscription } = require('aws-cdk-lib/aws-sns-subscriptions');
const { Queue } = require('aws-cdk-lib/aws-sqs');

const app = new App();

const shared = new Stack(app, 'Shared', { stackName: 'shop-shared' });
const news = new Topic(shared, 'News');
const orders = new Queue(shared, 'Orders');
const dead = new Queue(shared, 'Dead');

const billing = new Stack(app, 'Billing');
const invoices = new Queue(billing, 'Invoices', { deadLetterQueue: { queue: dead, maxReceiveCount: 3 } });
news.addSubscription(new SqsSubscription(invoices));
const bill = new Function(billing, 'Bill', {
  runtime: Runtime.NODEJS_22_X,
  handler: 'index.handler',
  code: Code.fromInline('exports.handler = async () => {};'),
  environment: { ORDERS_URL: orders.queueUrl, NEWS_ARN: news.topicArn },
});
bill.addEventSource(new SqsEventSource(orders));
