package dev.polyqueue.bench;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.springframework.jdbc.core.ResultSetExtractor;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.support.SqlArrayValue;

/** A database with pgmq installed. Each send, read and delete is its own transaction. */
record Pgmq(Database database) implements DurableQueue {

    private static final ResultSetExtractor<Boolean> IGNORE_RESULT = rows -> true;

    @Override
    public String name() {
        return "pgmq";
    }

    @Override
    public void start(Deployment deployment) throws SQLException {
        deployment.setDatabase(database);
    }

    @Override
    public Queue createQueue(String name) throws SQLException {
        try (Connection connection = database.connect()) {
            jdbc(connection).sql("SELECT pgmq.create(?)").param(name).query(IGNORE_RESULT);
        }
        return new Table(database, name, new Semaphore(0));
    }

    private static JdbcClient jdbc(Connection connection) {
        return JdbcClient.create(new SingleConnectionDataSource(connection, true));
    }

    /** @param due messages that no consumer has asked for yet. As in {@link Cycle}, nobody polls an empty queue */
    private record Table(Database database, String name, Semaphore due) implements Queue {

        @Override
        public Producer producer() throws SQLException {
            Connection connection = database.connect();
            return new Sender(this, connection, jdbc(connection));
        }

        @Override
        public Consumer consumer(int batch) throws SQLException {
            Connection connection = database.connect();
            return new Reader(this, connection, jdbc(connection), batch);
        }

        @Override
        public long delete() throws SQLException {
            try (Connection connection = database.connect()) {
                JdbcClient jdbc = jdbc(connection);
                long left = jdbc.sql("SELECT queue_length FROM pgmq.metrics(?)")
                        .param(name)
                        .query(Long.class)
                        .single();
                jdbc.sql("SELECT pgmq.drop_queue(?)").param(name).query(IGNORE_RESULT);
                return left;
            }
        }
    }

    private record Sender(Table table, Connection connection, JdbcClient jdbc) implements Producer {

        @Override
        public void send(List<Message> messages) {
            Object[] json =
                    messages.stream().map(message -> '"' + message.body() + '"').toArray();
            jdbc.sql("SELECT pgmq.send_batch(?, ?::jsonb[])")
                    .params(table.name, new SqlArrayValue("text", json))
                    .query(IGNORE_RESULT);
            table.due.release(messages.size());
        }

        @Override
        public void close() throws SQLException {
            connection.close();
        }
    }

    private record Reader(Table table, Connection connection, JdbcClient jdbc, int batch) implements Consumer {

        private record Row(long id, Message message) {}

        @Override
        public List<Message> consume(long waitMillis) throws InterruptedException {
            // after a short read, less than a batch can be left at the end
            int asked = table.due.tryAcquire(batch, waitMillis, TimeUnit.MILLISECONDS)
                    ? batch
                    : table.due.tryAcquire() ? 1 : 0;
            if (asked == 0) {
                return List.of();
            }
            List<Row> rows = jdbc.sql("SELECT msg_id, message #>> '{}' FROM pgmq.read(?, ?, ?)")
                    .params(table.name, Api.VISIBILITY_SECONDS, asked)
                    .query((row, index) -> new Row(row.getLong(1), Message.parse(row.getString(2))))
                    .list();
            table.due.release(asked - rows.size());
            Object[] ids = rows.stream().map(Row::id).toArray();
            jdbc.sql("SELECT pgmq.delete(?, ?)")
                    .params(table.name, new SqlArrayValue("int8", ids))
                    .query(IGNORE_RESULT);
            return rows.stream().map(Row::message).toList();
        }

        @Override
        public void close() throws SQLException {
            connection.close();
        }
    }
}
