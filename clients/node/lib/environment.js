'use strict';

const { URL } = require('node:url');
const { PRELOAD_FILE, refuseQueueHosts } = require('./hosts');
const { mainProcess, shared } = require('./main-context');
const { sdkVariables } = require('./variables');

/** API keys, such as Bedrock's, which SDKs prefer to an access key. */
const BEARER_TOKEN = /^AWS_BEARER_TOKEN_/;
/** The variables that would select other credentials, or make SDKs ignore our endpoints. */
const OVERRIDING = new RegExp(
  '^AWS_(IGNORE_CONFIGURED_ENDPOINT_URLS|USE_(FIPS|DUALSTACK)_ENDPOINT|(DEFAULT_)?PROFILE' +
    '|(SESSION|SECURITY)_TOKEN|CREDENTIAL_EXPIRATION|ACCOUNT_ID|ROLE_.*|WEB_IDENTITY_TOKEN_FILE|CONTAINER_.*)$' +
    `|${BEARER_TOKEN.source}` +
    '|^(ALIBABA_?CLOUD|ALICLOUD)_(ACCESS_KEY.*|SECRET_KEY|SECURITY_TOKEN|PROFILE|ROLE_.*|OIDC_.*|CREDENTIALS_.*|ECS_METADATA)$',
);
/** A template must not set these either, because they would undo the redirection or its guards. */
const RESERVED = /^(AWS_ENDPOINT_URL(_LAMBDA)?|NODE_OPTIONS|(HTTP|NO)_PROXY|(http|no)_proxy)$/;
/** Keys that the clouds refuse, and a closed port. */
const NO_ACCOUNT = {
  endpoint: 'http://127.0.0.1:1',
  accessKeyId: 'polyqueue-dummy',
  secretAccessKey: 'polyqueue-dummy',
};
const PRELOAD = `--require ${JSON.stringify(PRELOAD_FILE)}`;

/**
 * Keeps SDKs away from the clouds while there is no account, in this process and its children. This lasts as long as
 * the process or, under Jest, the test file's copy of process.env. Returns a function that restores the original
 * variables for Jest's next file.
 */
function isolate() {
  shared.releaseProcess?.();
  const variables = sdkVariables(NO_ACCOUNT);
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

/** Points SDKs at an account, in this process and its children. Returns a function that restores the variables. */
function pointAt({ sdkEnvironment: environment }) {
  // Under Jest, process.env is a copy, and child processes inherit the original
  const restoreCopy = process.env === mainProcess.env ? undefined : redirect(process.env, environment);
  const restoreProcess = redirectProcess(environment);
  return () => {
    restoreProcess();
    restoreCopy?.();
  };
}

/** Sets an account's keys again, because an earlier test or hook may have left its own. The region stays as it is. */
function restoreKeys({ sdkEnvironment }) {
  const keys = Object.entries(sdkEnvironment).filter(([name]) => name.includes('ACCESS_KEY'));
  const tokens = Object.keys(process.env).filter((name) => BEARER_TOKEN.test(name));
  assign(process.env, Object.fromEntries([...keys, ...tokens.map((name) => [name, undefined])]));
}

function redirectProcess(variables) {
  const allowQueueHosts = refuseQueueHosts();
  const restore = redirect(mainProcess.env, variables);
  return () => {
    restore();
    allowQueueHosts();
  };
}

function redirect(env, variables) {
  const overriding = Object.keys(env).filter((name) => OVERRIDING.test(name));
  const earlier = assign(env, {
    ...Object.fromEntries(overriding.map((name) => [name, undefined])),
    ...variables,
    NODE_OPTIONS: env.NODE_OPTIONS?.includes(PRELOAD)
      ? env.NODE_OPTIONS
      : `${env.NODE_OPTIONS ?? ''} ${PRELOAD}`.trim(),
    ...proxyException(env, new URL(variables.AWS_ENDPOINT_URL_SQS).hostname),
  });
  return () => assign(env, earlier);
}

function proxyException(env, host) {
  const exceptions = env.no_proxy || env.NO_PROXY;
  if (!['127.0.0.1', 'localhost'].includes(host) || !(env.http_proxy || env.HTTP_PROXY) || exceptions === '*')
    return {};
  const extended = exceptions ? `${exceptions},${host}` : host;
  return { no_proxy: extended, NO_PROXY: extended };
}

/** Leaves out the variables that would override an account's endpoints or credentials. */
function withoutReserved(variables, { sdkEnvironment }) {
  const isReserved = (name) => Object.hasOwn(sdkEnvironment, name) || OVERRIDING.test(name) || RESERVED.test(name);
  return Object.fromEntries(Object.entries(variables).filter(([name]) => !isReserved(name)));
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

module.exports = { assign, isolate, pointAt, restoreKeys, withoutReserved };
