// The sharedModules option, and the test tools that must reach a named handler. project/sharing.cjs holds most checks.
const assert = require('node:assert/strict');
const { test } = require('node:test');
const { createAccount } = require('..');
const { createProject, JEST, VITEST } = require('./support');

/** Like an ORM or a metrics library, it refuses a name that it already knows. */
const PROBE = `const names = new Set(); exports.seen = [];
  exports.define = (name, depth = 0) => {
    if (depth > 0) return exports.define(name, depth - 1);
    if (names.has(name)) throw new RangeError('Already defined');
    return names.add(name) && { name };
  };`;

/** The same project in CommonJS or as ES modules, in a directory that is named after its extension. */
function filesOf(type) {
  const isCommon = type === 'cjs';
  const load = (name) => `${isCommon ? 'require' : 'await import'}('./${name}.${type}')`;
  const use = (as, name) =>
    isCommon ? `const ${as} = ${load(name)}.value;` : `import { value as ${as} } from './${name}.${type}';`;
  const exported = isCommon ? 'exports.' : 'export const ';
  const handler = (body = '') => `${exported}handler = async () => { ${body} };`;
  const defining = (name, depth = 0) => `${exported}value = probe.define('${type} ${name}', ${depth}); ${handler()}`;
  const files = {
    pay: defining('pay'),
    'db/models': defining('models'),
    'db/jobs': defining('jobs'),
    'db-url': `${exported}value = process.env.QUEUE_URL;`,
    app:
      use('pay', 'pay') +
      use('models', 'db/models') +
      use('url', 'db-url') +
      handler('probe.seen.push({ pay, models, url })'),
    broken: "throw new Error('No variable');",
    counter: defining('counter'),
    gauge: defining('gauge', 20),
    measured: use('gauge', 'gauge') + handler(),
    late: handler(load('counter')),
    failing: handler("throw new Error('Declined')"),
  };
  const top = isCommon ? "const probe = require('probe');" : "import probe from 'probe';";
  return Object.fromEntries(
    Object.entries(files).map(([name, text]) => [`${type}/${name}.${type}`, `${top}\n${text}`]),
  );
}

const FILES = { 'node_modules/probe/index.js': PROBE, ...filesOf('cjs'), ...filesOf('mjs') };
const REQUIRE = "import { createRequire } from 'node:module'; const require = createRequire(import.meta.url);";
const RUNNERS = {
  'node:test': [['--test', 'a.test.mjs'], `import { test } from 'node:test'; ${REQUIRE}`],
  Vitest: [[VITEST, 'run', 'a.test.ts'], "import { test } from 'vitest';"],
  'Vitest with a VM pool': [[VITEST, 'run', '--pool=vmThreads', 'a.test.ts'], "import { test } from 'vitest';"],
  Jest: [[JEST, 'a.test.js'], ''],
  'Jest with ES modules': [['--experimental-vm-modules', JEST, 'a.test.mjs'], REQUIRE],
};

async function passes(t, args, text, files = FILES) {
  const project = createProject(t, { ...files, [args.at(-1)]: text });
  const { status, output } = await project.node(args, { POLYQUEUE_TIMEOUT: '60s' });
  assert.equal(status, 0, output);
}

for (const [runner, [args, header]] of Object.entries(RUNNERS)) {
  test(`under ${runner}, listed modules are shared, and each test starts with its account's keys`, (t) =>
    passes(
      t,
      args,
      `${header}
      const assert = require('node:assert');
      const sharedModules = ['cjs/pay.cjs', 'cjs/db', 'mjs/pay.mjs', './mjs/db/', 'aws.cjs', 'node_modules'];
      const polyqueue = require('polyqueue-test').usePolyqueue({ queues: 'functions.yaml', resetTimeout: '0s', sharedModules });
      const check = (...args) => require('./sharing.cjs')(test, polyqueue, ...args);
      check('cjs', (name) => require('./cjs/' + name + '.cjs'));
      if (${runner !== 'Jest'}) check('mjs', (name) => import(process.cwd() + '/mjs/' + name + '.mjs'));
      test('other keys', () => void Object.assign(process.env, { AWS_ACCESS_KEY_ID: 'x', AWS_REGION: 'eu-west-1' }));
      test('a later test', () => {
        assert.equal(process.env.AWS_ACCESS_KEY_ID, polyqueue.accessKeyId);
        assert.equal(process.env.AWS_REGION, 'eu-west-1');
      });`,
    ));
}

for (const external of [false, true]) {
  test(`under Vitest, a listed module that is imported and required is ${external ? 'shared if external' : 'refused'}`, (t) =>
    passes(
      t,
      [VITEST, 'run', 'a.test.ts'],
      `import { expect, test } from 'vitest'; import flags from './flags.cjs';
      const polyqueue = require('polyqueue-test').usePolyqueue({ queues: 'functions.yaml', resetTimeout: '0s', sharedModules: 'flags.cjs' });
      test('flags', async () => {
        await polyqueue.trigger('First', 'app.handler');
        const { SQS } = require('@aws-sdk/client-sqs');
        await new SQS().sendMessage({ QueueUrl: polyqueue.queueUrl('A'), MessageBody: 'a' });
        const [{ reason }] = await polyqueue.expect('A', 'deleted,invokeFailed');
        expect(reason ?? flags.state).toMatch(/${external ? 'invoked' : 'server.deps.external as a regular expression'}/);
      });`,
      {
        'flags.cjs': "module.exports = { state: 'new' };",
        'app.cjs': "const flags = require('./flags.cjs'); exports.handler = async () => (flags.state = 'invoked');",
        'vitest.config.mjs': `export default { test: { server: { deps: { external: [${external ? '/flags/' : ''}] } } } };`,
      },
    ));
}

test('a path that does not exist is an error', () => {
  assert.throws(() => createAccount({ sharedModules: ['models'] }), /sharedModules lists models, but .* no such file/);
});

for (const place of ['the file', 'a later test', 'a loader']) {
  test(`mock.module in ${place} reaches a handler`, (t) =>
    passes(
      t,
      ['--experimental-test-module-mocks', 'a.test.mjs'],
      `import { mock, test } from 'node:test'; ${REQUIRE}
      const polyqueue = require('polyqueue-test').usePolyqueue({ queues: 'functions.yaml' });
      for (const type of ['mjs', 'cjs']) {
        const file = (name) => './' + type + '/' + name + '.' + type;
        const mockIn = (here) => here === '${place}' && mock.module(file('pay'), { namedExports: { value: 'mock' } });
        mockIn('the file');
        test(type, async () => {
          await polyqueue.trigger('Second', type + '/failing.handler');
          mockIn('a later test');
          const load = async () => (mockIn('a loader'), await import(file('app'))).handler;
          await polyqueue.trigger('First', ${place === 'a loader'} ? { load } : type + '/app.handler');
          const { SQS } = require('@aws-sdk/client-sqs');
          await new SQS().sendMessage({ QueueUrl: polyqueue.queueUrl('A'), MessageBody: 'a' });
          await polyqueue.expect('A', 'deleted');
          require('node:assert').equal(require('probe').seen.pop().pay, 'mock');
        });
      }`,
    ));
}
