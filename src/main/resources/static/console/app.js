import { Component, h, render } from './preact.module.js';
import { AccountSelector } from './accounts.js';
import { connect, server } from './api.js';
import { Action, ignoreSecondClick, PageNotices } from './change.js';
import { ClockNotice } from './clock-notice.js';
import { DiagramScreen } from './diagram.js';
import { leaveDraft } from './dialog.js';
import { drafts } from './drafts.js';
import { tags } from './elements.js';
import { moveByKeys, showShortcuts } from './keys.js';
import { NewQueueScreen } from './new-queue.js';
import { ONCE, Query } from './query.js';
import { QueueScreen } from './queue.js';
import { QueuesScreen } from './queues.js';
import { address, current, DEFAULT_ACCOUNTS } from './route.js';
import { SearchScreen } from './search-all.js';
import { ServerScreen } from './server.js';
import { logOut, returnAfterLogin } from './session.js';
import { TailScreen } from './tail.js';
import { TestScreen } from './testing.js';
import { TopicScreen, TopicsScreen } from './topics.js';

const { a, button, div, h1, header, main, nav, p, span } = tags;

const SCREENS = {
  new: NewQueueScreen,
  topics: TopicsScreen,
  diagram: DiagramScreen,
  tail: TailScreen,
  search: SearchScreen,
  server: ServerScreen,
  test: TestScreen,
};

/**
 * Shows a message in place of children that fail to render, until the route changes.
 *
 * @extends {Component<{ route?: object }, { failure?: string }>}
 */
class ErrorBoundary extends Component {
  componentDidCatch(failure) {
    reportError(failure); // keeps the stack trace in the browser's console
    this.setState({ failure: String(failure) });
  }

  componentWillReceiveProps({ route }) {
    route === this.props.route || this.setState({ failure: undefined });
  }

  render({ children }, { failure }) {
    return failure
      ? div(
          { class: 'empty', role: 'alert' },
          h1('This screen could not be shown'),
          p(failure),
          button({ type: 'button', onClick: () => location.reload() }, 'Reload'),
        )
      : children;
  }
}

/** The part of a route that decides which forms are shown. */
const place = ({ filters, ...path }) => JSON.stringify([path, filters.view, filters.group]);

class App extends Component {
  state = { route: current() };
  about = new Query(this, connect, ONCE);

  componentDidMount() {
    addEventListener('hashchange', this.navigate);
    addEventListener('keydown', moveByKeys);
    addEventListener(
      'click',
      ({ target }) => target instanceof Element && target.closest('a, button') && ignoreSecondClick(),
    );
  }

  navigate = ({ oldURL, newURL }) => {
    if (drafts.size === 0 || place(current()) === place(this.state.route)) {
      this.setState({ route: current() });
      return;
    }
    history.replaceState(null, '', oldURL);
    leaveDraft(() => {
      drafts.clear();
      location.replace(newURL);
    });
  };

  /** Asks first, because the browser's own question would come after the session has ended. */
  logOut = () => leaveDraft(() => logOut().then(() => drafts.clear()));

  render(_, { route }) {
    if (!this.about.data) {
      return [h(PageNotices, { key: 'notices' }), this.about.notice()];
    }
    const { queue, topic, screen, filters } = route;
    const shownAccount = (queue ?? topic ?? filters).account;
    const account = filters.account === DEFAULT_ACCOUNTS ? DEFAULT_ACCOUNTS : shownAccount;
    const link = (to, name) =>
      a(
        {
          href: address(to),
          'aria-current': to.screen === (screen === 'new' ? undefined : screen) ? 'page' : undefined,
        },
        name,
      );
    return [
      header(
        { class: 'top' },
        a({ href: address({}), class: 'home' }, 'Polyqueue'),
        nav(
          { 'aria-label': 'Screens' },
          link({}, 'Queues'),
          link({ screen: 'topics' }, 'Topics'),
          link({ screen: 'diagram' }, 'Diagram'),
          link({ screen: 'tail' }, 'Tail'),
          link({ screen: 'search' }, 'Search'),
          link({ screen: 'test', filters: { account } }, 'Test'),
          link({ screen: 'server' }, 'Server'),
        ),
        server.readOnly &&
          server.user?.role !== 'viewer' &&
          span({ class: 'tag', title: 'POLYQUEUE_CONSOLE=read-only' }, 'Read-only'),
        h(AccountSelector, { route }),
        button(
          { type: 'button', class: 'quiet keys', title: 'Keyboard shortcuts (?)', onClick: showShortcuts },
          'Shortcuts',
        ),
        a({ href: '../swagger-ui.html', class: 'quiet' }, 'API'),
        server.user &&
          span(
            { class: 'user' },
            span({ class: 'name', title: server.user.name }, server.user.name),
            span({ class: 'tag' }, server.user.role),
            h(Action, { class: 'quiet', label: 'Log out', run: this.logOut }),
          ),
      ),
      h(PageNotices, { key: 'notices' }),
      main(
        h(
          ErrorBoundary,
          { route },
          screen !== 'test' && h(ClockNotice, { account: shownAccount }),
          queue
            ? h(QueueScreen, { key: JSON.stringify(queue), route })
            : topic
              ? h(TopicScreen, { key: JSON.stringify(topic), topic })
              : h(SCREENS[screen] ?? QueuesScreen, { filters }),
        ),
      ),
    ];
  }
}

returnAfterLogin();
render(h(ErrorBoundary, null, h(App, null)), document.body);
