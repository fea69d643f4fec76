// Runs in a page, for PageRequests. Records its writes, and fails, loses or holds the requests that a test chooses.
Error.stackTraceLimit = 50;
const send = window.fetch;
const requests = (window.requests = { writes: [], pending: 0, failing: null, whileWriting: null });

window.fetch = async (address, options = {}) => {
  const { method = 'GET' } = options;
  const line = `${method} ${new URL(address, location.href).pathname}`;
  const isWrite = method !== 'GET' && !line.includes('/previews/') && !line.endsWith('/import/check');
  const pressAgain = isWrite && requests.whileWriting;
  if (isWrite) {
    requests.writes.push({ line, stack: new Error().stack });
    requests.whileWriting = null;
  }
  if (requests.failing && new RegExp(requests.failing).test(line)) {
    return Response.json({ status: 503, code: 'Unavailable', detail: 'Failed on purpose' }, { status: 503 });
  }
  requests.pending++;
  try {
    pressAgain && (await new Promise((resolve) => setTimeout(() => resolve(pressAgain()))));
    const response = await send(address, options);
    await response.clone().arrayBuffer();
    if (isWrite ? requests.losing : requests.isCut) {
      requests.isCut ||= requests.losing.cutsReads;
      requests.losing = null;
      throw new TypeError('Failed to fetch');
    }
    if (requests.arrivingLines !== undefined && line.endsWith('/export')) {
      const lines = (await response.text()).split(/(?<=\n)/);
      return new Response(lines.slice(0, requests.arrivingLines).join(''), response);
    }
    if (pressAgain) {
      requests.status = response.status;
      requests.isReplayed = response.headers.has('Idempotent-Replayed');
      requests.pending++;
      setTimeout(() => {
        pressAgain();
        setTimeout(() => requests.pending--);
      });
    }
    return response;
  } finally {
    requests.pending--;
  }
};
