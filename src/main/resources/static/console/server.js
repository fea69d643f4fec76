import { Component } from './preact.module.js';
import { get } from './api.js';
import { mark, tags, when } from './elements.js';
import { Clock, count, duration, rate, Rates, size } from './format.js';
import { Query } from './query.js';

const { div, h1, h2, li, p, section, small, span, table, tbody, td, th, thead, tr, ul } = tags;

/** Describes the purpose of a batch executor. */
function purpose(name) {
  if (name.endsWith('-retry')) {
    return 'Retry requests that hit a lock or an error';
  }
  return name.startsWith('push') ? 'Publish to topics' : 'Send, receive, delete, change visibility';
}

/**
 * Shows the state of the server and its database, and the normal values.
 */
export class ServerScreen extends Component {
  server = new Query(this, () => this.load());
  clock = new Clock();
  rates = new Rates();

  componentDidMount() {
    document.title = 'Server · Polyqueue';
  }

  async load() {
    const server = await get('/server');
    this.clock.set(server.now);
    this.rates.add(
      Object.fromEntries(
        server.executors.flatMap(({ name, requests, batches, seconds, failed, refused }) =>
          Object.entries({ requests, batches, seconds, bad: failed + refused }).map(([measure, value]) => [
            `${name} ${measure}`,
            value,
          ]),
        ),
      ),
    );
    return server;
  }

  render() {
    const server = this.server.data;
    if (!server) {
      return this.server.notice();
    }
    const { version, commit, schemaVersion, started, problems, databaseVersion, databaseSize } = server;
    return [
      div(
        { class: 'heading' },
        div(
          h1('Server'),
          small(
            `Polyqueue ${version}${commit ? ` (${commit})` : ''} · schema version ${schemaVersion} · started `,
            when(started, `${this.clock.since(started)} ago`),
            ` · PostgreSQL ${databaseVersion}, ${size(databaseSize)}`,
          ),
        ),
      ),
      problems.length > 0 &&
        ul(
          { class: 'problems', role: 'alert' },
          problems.map(({ text }) => li({ key: text, class: 'notice' }, mark('dead'), span(text))),
        ),
      div(
        { class: 'settings wide-settings' },
        this.statistics(server),
        this.executors(server.executors),
        this.tables(server.tables),
      ),
    ];
  }

  /** @param {Schemas['ServerView']} server */
  statistics({ problems, servers, waitingConsumers, oldestTransaction: oldest, tables }) {
    const isBad = (measure) => problems.some(({ about }) => about === measure);
    const dead = tables.reduce((sum, each) => sum + each.dead, 0);
    return table(
      { class: 'statistics' },
      tbody(
        statistic(
          'Servers on this database',
          count(servers.length),
          servers.length === 1
            ? 'Any number of servers can share it. A transaction-mode connection pooler hides the others'
            : servers.map(({ address, since }) => `${address ?? 'local'} for ${this.clock.since(since)}`).join(', '),
        ),
        statistic(
          'Waiting consumers',
          count(waitingConsumers),
          'Long polls on this server. Thousands are fine, because they do not hold threads',
        ),
        statistic(
          'Oldest transaction',
          oldest ? duration(oldest.seconds) : 'None',
          [
            oldest?.seconds >= 10 && `${oldest.client || 'A client'} (${oldest.owner}). `,
            'Normally a few seconds. PostgreSQL cannot clean up deleted messages until it finishes. ',
            "Other roles' transactions count only if this role has pg_read_all_stats",
          ],
          isBad('oldestTransaction'),
        ),
        statistic(
          'Deleted rows',
          count(dead),
          'A few hundred thousand are normal under heavy traffic. Vacuum removes them',
          isBad('tables'),
        ),
      ),
    );
  }

  executors(executors) {
    const of = (name, measure) => this.rates.of(`${name} ${measure}`);
    const used = executors
      .filter(({ requests, waiting }) => requests + waiting > 0)
      .sort((one, other) => other.requests - one.requests);
    return section(
      h2('Batch executors'),
      p(
        { class: 'note' },
        'Concurrent requests are batched so that they share SQL statements and a commit.',
        ' Normally, few requests are waiting and a batch takes a few milliseconds.',
        ' Failed batches and rejected requests are totals since the server started.',
        used.length < executors.length && ' Executors that have not handled any requests are hidden.',
      ),
      used.length > 0 &&
        table(
          thead(
            tr(
              th('Executor'),
              th({ class: 'number' }, 'Waiting'),
              th({ class: 'number' }, 'Requests/s'),
              th({ class: 'number' }, 'Time per batch'),
              th({ class: 'number wide' }, 'Failed'),
              th({ class: 'number wide' }, 'Rejected'),
            ),
          ),
          tbody(
            used.map(({ name, waiting, failed, refused }) => {
              const isBad = of(name, 'bad') > 0;
              return tr(
                { key: name },
                td({ class: 'name' }, name, ' ', small(purpose(name))),
                td({ class: `number ${waiting ? '' : 'zero'}` }, count(waiting)),
                td({ class: 'number' }, of(name, 'requests') > 0 && rate(of(name, 'requests'))),
                td(
                  { class: 'number' },
                  of(name, 'batches') > 0 && `${rate((1000 * of(name, 'seconds')) / of(name, 'batches'))} ms`,
                ),
                td({ class: `number wide ${isBad ? 'alarm' : failed ? '' : 'zero'}` }, count(failed)),
                td({ class: `number wide ${isBad ? 'alarm' : refused ? '' : 'zero'}` }, count(refused)),
              );
            }),
          ),
        ),
    );
  }

  tables(tables) {
    return section(
      h2('Message tables'),
      p(
        { class: 'note' },
        'Row counts are PostgreSQL’s estimates.',
        ' The three delivery tables always contain 100 placeholder rows to keep query plans stable.',
      ),
      table(
        thead(
          tr(
            th('Table'),
            th({ class: 'number' }, 'Rows'),
            th({ class: 'number' }, 'Deleted'),
            th({ class: 'number' }, 'Vacuumed'),
          ),
        ),
        tbody(
          tables.map(({ name, live, dead, vacuumed }) =>
            tr(
              { key: name },
              td({ class: 'name' }, name),
              td({ class: `number ${live ? '' : 'zero'}` }, count(live)),
              td({ class: `number ${dead ? '' : 'zero'}` }, count(dead)),
              td(
                { class: 'number' },
                vacuumed ? when(vacuumed, `${this.clock.since(vacuumed)} ago`) : small('Not yet'),
              ),
            ),
          ),
        ),
      ),
    );
  }
}

function statistic(name, value, normal, isBad = false) {
  return tr(td(name), td({ class: `number ${isBad ? 'alarm' : ''}` }, value), td(small(normal)));
}
