// Notes every name that is looked up and every connection but those to Polyqueue, for clouds.test.js. None succeeds.
const net = require('node:net');

const note = (line) => require('node:fs').appendFileSync(`${__dirname}/network.log`, `${line}\n`);
const server = new URL(process.env.POLYQUEUE_URL);

const dns = require('node:dns');
const { lookup } = dns;
dns.lookup = (host, ...rest) => {
  if (host === server.hostname) return lookup(host, ...rest);
  note(`lookup ${host}`);
  process.nextTick(rest.at(-1), new Error(`${host} is unknown`));
};

const { connect } = net.Socket.prototype;
net.Socket.prototype.connect = function (...args) {
  const [{ host, port }] = args.flat();
  if (port && String(port) !== server.port) note(`connect ${host}`);
  return connect.apply(this, args);
};
