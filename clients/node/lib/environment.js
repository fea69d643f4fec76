'use strict';

const { URL } = require('node:url');
const { mainProcess } = require('./main-context');

/** What would select other credentials or another endpoint. */
const OVERRIDING = new RegExp(
  '^AWS_(ENDPOINT_URL_.*|IGNORE_CONFIGURED_ENDPOINT_URLS|USE_(FIPS|DUALSTACK)_ENDPOINT|(DEFAULT_)?PROFILE' +
    '|(SESSION|SECURITY)_TOKEN|CREDENTIAL_EXPIRATION|ACCOUNT_ID|ROLE_.*|WEB_IDENTITY_TOKEN_FILE|CONTAINER_.*)$',
);

/** Points AWS SDKs at an account, in this process and its children. Returns a function that restores the variables. */
function pointAt(account) {
  // Under Jest, process.env is a copy, and child processes inherit the original
  const restorers = [...new Set([process.env, mainProcess.env])].map((env) => {
    const overriding = Object.keys(env).filter((name) => OVERRIDING.test(name));
    const earlier = assign(env, {
      ...Object.fromEntries(overriding.map((name) => [name, undefined])),
      ...account.environment,
      ...proxyException(env, new URL(account.endpoint).hostname),
    });
    return () => assign(env, earlier);
  });
  return () => restorers.forEach((restore) => restore());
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

module.exports = { pointAt };
