'use strict';

const https = require('node:https');
const { syncBuiltinESMExports } = require('node:module');
const { URL } = require('node:url');
const { mainProcess, shared } = require('./main-context');
const { awsVariables } = require('./variables');

/** The variables that would select other credentials, or make SDKs ignore our endpoints. */
const OVERRIDING = new RegExp(
  '^AWS_(IGNORE_CONFIGURED_ENDPOINT_URLS|USE_(FIPS|DUALSTACK)_ENDPOINT|(DEFAULT_)?PROFILE' +
    '|(SESSION|SECURITY)_TOKEN|CREDENTIAL_EXPIRATION|ACCOUNT_ID|ROLE_.*|WEB_IDENTITY_TOKEN_FILE|CONTAINER_.*)$',
);
/** Keys that AWS refuses, and a closed port. */
const NO_ACCOUNT = { endpoint: 'http://127.0.0.1:1', accessKeyId: 'polyqueue-dummy', secretAccessKey: 'polyqueue-dummy' };
const AWS_QUEUE_HOST = /(^|\.)(sqs|sns|queue|lambda)(-fips)?\.(.+\.)?(amazonaws\.com(\.cn)?|api\.aws)$/;

/**
 * Keeps AWS SDKs away from AWS while there is no account, in this process and its children. This lasts as long as the
 * process or, under Jest, the test file's copy of process.env. Returns a function that restores the original variables
 * for Jest's next file.
 */
function isolate() {
  shared.releaseProcess?.();
  const variables = awsVariables(NO_ACCOUNT);
  if (process.env === mainProcess.env) {
    redirectProcess(variables);
    return () => {};
  }
  redirect(process.env, variables);
  const restore = redirectProcess(variables);
  shared.releaseProcess = () => {
    shared.releaseProcess = undefined;
    restore();
  };
  return () => shared.releaseProcess?.();
}

/** Points AWS SDKs at an account, in this process and its children. Returns a function that restores the variables. */
function pointAt({ environment }) {
  // Under Jest, process.env is a copy, and child processes inherit the original
  const restoreCopy = process.env === mainProcess.env ? undefined : redirect(process.env, environment);
  const restoreProcess = redirectProcess(environment);
  return () => {
    restoreProcess();
    restoreCopy?.();
  };
}

function redirectProcess(variables) {
  if (shared.redirections === undefined) refuseAwsQueues();
  shared.redirections = (shared.redirections ?? 0) + 1;
  const restore = redirect(mainProcess.env, variables);
  return () => {
    restore();
    shared.redirections--;
  };
}

/**
 * Stops the clients that variables cannot reach: those that have read the developer's keys before this package was
 * loaded, and those that take their endpoint from the URL of a real queue.
 */
function refuseAwsQueues() {
  const { request } = https;
  https.request = function (...args) {
    const [target] = args;
    const host = typeof target === 'string' ? new URL(target).hostname : (target?.hostname ?? target?.host);
    if (shared.redirections > 0 && AWS_QUEUE_HOST.test(host)) {
      throw new Error(
        `polyqueue-test has refused a request to ${host}. Load the application after usePolyqueue, and give it the URLs of the test's queues`,
      );
    }
    return request.apply(this, args);
  };
  syncBuiltinESMExports();
}

function redirect(env, variables) {
  const overriding = Object.keys(env).filter((name) => OVERRIDING.test(name));
  const earlier = assign(env, {
    ...Object.fromEntries(overriding.map((name) => [name, undefined])),
    ...variables,
    ...proxyException(env, new URL(variables.AWS_ENDPOINT_URL_SQS).hostname),
  });
  return () => assign(env, earlier);
}

function proxyException(env, host) {
  const exceptions = env.no_proxy || env.NO_PROXY;
  if (!['127.0.0.1', 'localhost'].includes(host) || !(env.http_proxy || env.HTTP_PROXY) || exceptions === '*') return {};
  const extended = exceptions ? `${exceptions},${host}` : host;
  return { no_proxy: extended, NO_PROXY: extended };
}

/** Sets variables, or unsets those that are undefined. Returns their earlier values. */
function assign(env, values) {
  const earlier = Object.fromEntries(Object.keys(values).map((name) => [name, env[name]]));
  for (const [name, value] of Object.entries(values)) {
    if (value === undefined) delete env[name];
    else env[name] = value;
  }
  return earlier;
}

module.exports = { isolate, pointAt };
