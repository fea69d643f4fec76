'use strict';

const { devNull } = require('node:os');

/** The variables that point SQS, SNS and STS at an endpoint and hide the user's own credentials. */
function awsVariables({ endpoint, accessKeyId, secretAccessKey }) {
  return {
    AWS_ENDPOINT_URL_SQS: endpoint,
    AWS_ENDPOINT_URL_SNS: endpoint,
    AWS_ENDPOINT_URL_STS: endpoint,
    AWS_ACCESS_KEY_ID: accessKeyId,
    AWS_SECRET_ACCESS_KEY: secretAccessKey,
    AWS_CONFIG_FILE: devNull,
    AWS_SHARED_CREDENTIALS_FILE: devNull,
    AWS_EC2_METADATA_DISABLED: 'true',
  };
}

module.exports = { awsVariables };
