/* global SwaggerUIBundle */
/* exported startSwaggerUi */

// Makes a document's examples work from top to bottom. CONTRIBUTING.md describes the extensions that this file reads.

const LOOKUP_TIMEOUT_MILLIS = 5000;

/** Swagger UI's dark mode leaves the tables of response headers and the label of the examples dark gray. */
const DARK_MODE = '.dark-mode .swagger-ui :is(table.headers td, .examples-select__section-label) { color: #e4e6e6 }';

/** Starts Swagger UI with Springdoc's configuration and our extensions. */
function startSwaggerUi({ plugins, requestInterceptor = (request) => request, ...configuration }) {
  const styles = new CSSStyleSheet(); // the content security policy forbids a style element
  styles.replaceSync(DARK_MODE);
  document.adoptedStyleSheets.push(styles);
  return SwaggerUIBundle({
    ...configuration,
    plugins: [...plugins, placeholderPlugin],
    operationsSorter: (first, second) => rank(first) - rank(second),
    requestInterceptor: (request) => requestInterceptor(replacePlaceholders(request)),
  });
}

/** Returns a top-level field of the document that is shown. */
function field(name) {
  return window.ui?.specSelectors.specJson().get(name)?.toJS();
}

/** An operation's position in its tag. Unlisted operations come last. */
function rank(item) {
  const order = field('x-operation-order') ?? [];
  const index = order.indexOf(item.getIn(['operation', 'operationId']));
  return index < 0 ? order.length : index;
}

/** The document's placeholders, each with its sources and latest value. Values survive a reload, as queues do. */
function placeholders() {
  return Object.entries(field('x-placeholders') ?? {}).map(([name, sources]) => ({
    name,
    sources,
    value: sessionStorage.getItem(name),
    origin: sessionStorage.getItem(`${name} origin`),
  }));
}

/** Only placeholders are replaced, and only in the outgoing request, so whatever the user has typed stays. */
function replacePlaceholders(request) {
  for (const { name, value } of placeholders().filter((each) => each.value)) {
    request.url = request.url.replaceAll(name, encodeURIComponent(value));
    if (typeof request.body === 'string') {
      request.body = request.body.replaceAll(name, () => value);
    }
  }
  return request;
}

/** Reads the values of placeholders from responses, and shows them above the "Execute" button. */
function placeholderPlugin() {
  return {
    components: { Logo: () => null }, // its inline style sheet violates the content security policy
    wrapComponents: {
      parameters: (Parameters, system) => (props) => {
        const { createElement, Fragment } = system.React;
        return createElement(Fragment, null, createElement(Parameters, props), notes(system, props.pathMethod));
      },
    },
    statePlugins: {
      spec: {
        wrapActions: {
          // The response is shown last, so the next operation can rely on its values
          setResponse: (show, system) => async (path, method, response) => {
            const id = system.specSelectors.specJson().getIn(['paths', path, method, 'operationId']);
            if (response.ok) {
              await Promise.allSettled(placeholders().map((placeholder) => remember(placeholder, id, response)));
            }
            show(path, method, response);
          },
        },
      },
    },
  };
}

/** Keeps the previous value if the response has none, as when a receive returns no messages. */
async function remember({ name, sources }, operation, response) {
  const values = sources.filter((source) => source.operation === operation).map((source) => read(source, response));
  const value = (await Promise.all(values)).find(Boolean);
  if (value) {
    sessionStorage.setItem(name, value);
    sessionStorage.setItem(`${name} origin`, operation);
  }
}

async function read({ header, lookup, pointer }, response) {
  if (lookup) {
    return valueAt(pointer, await lookUp(lookup, response.headers[header]));
  }
  return header ? response.headers[header] : valueAt(pointer, response.text);
}

/** Calls a GET operation that has one path parameter, and returns the response's body. */
async function lookUp(operationId, parameter) {
  const [path] = Object.entries(field('paths')).find(([, item]) => item.get?.operationId === operationId);
  const documentUrl = new URL(window.ui.specSelectors.url(), location.href);
  const server = new URL(field('servers')[0].url, documentUrl).href.replace(/\/$/, '');
  const response = await fetch(server + path.replace(/{.*}/, encodeURIComponent(parameter)), {
    signal: AbortSignal.timeout(LOOKUP_TIMEOUT_MILLIS),
  });
  return response.text();
}

/** Evaluates a JSON Pointer. In XML, it starts inside the root element, and a number selects a repeated element. */
function valueAt(pointer, body) {
  const steps = pointer.split('/').slice(1);
  if (!body.startsWith('<')) {
    return steps.reduce((value, step) => value?.[step], JSON.parse(body));
  }
  const selector = steps.map((step) => (/^\d+$/.test(step) ? `:nth-of-type(${Number(step) + 1})` : ` > ${step}`));
  return new DOMParser().parseFromString(body, 'text/xml').querySelector(`:root${selector.join('')}`)?.textContent;
}

/** Says what will be sent in place of each placeholder in an operation's form. */
function notes({ React: { createElement }, specSelectors, oas3Selectors }, [path, method]) {
  const form = JSON.stringify([
    specSelectors.parameterValues([path, method]),
    oas3Selectors.requestBodyValue(path, method),
  ]);
  const code = (text) => createElement('code', { style: { overflowWrap: 'anywhere' } }, text);
  return placeholders()
    .filter(({ name }) => form.includes(name))
    .map(({ name, sources: [{ operation }], value, origin }) =>
      createElement(
        'p',
        { key: name, className: 'placeholders', style: { margin: '8px 20px' } },
        code(name),
        value ? ' will be replaced with ' : ` is a placeholder. Run ${operation} first, or type your own value.`,
        value && code(value),
        value && ` from ${origin}.`,
      ),
    );
}
