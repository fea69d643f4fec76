package dev.polyqueue.platform.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGProperty;

class DatabaseUrlTest {

    @Test
    void jdbcUrlsAreUsedUnchanged() {
        assertThat(DatabaseUrl.parse("jdbc:postgresql://db/q?sslmode=require", "u", "p"))
                .isEqualTo(new Database("jdbc:postgresql://db/q?sslmode=require", "u", "p"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a/q                     | 5
            a,b:5433/q              | 10
            a,b,c/q                 | 15
            a,b/q?connectTimeout=20 | 25
            """)
    void theLoginTimeoutAllowsForEverySilentHost(String url, String seconds) {
        Duration oneHost = Duration.ofSeconds(5);

        assertThat(new Database("jdbc:postgresql://" + url, null, null).driverProperties("test", oneHost, oneHost))
                .containsEntry("loginTimeout", seconds);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ?user=u                               | ''
            ?user=u&password=p&sslmode=require    | ?sslmode=require
            ?sslpassword=s&password=p&ssl=&user=u | ?sslpassword=s&ssl=
            """)
    void aParameterCanBeRemovedWithoutTheOthers(String query, String rest) {
        Database database = new Database("jdbc:postgresql://db/q" + query, null, null);

        assertThat(database.without(PGProperty.USER, PGProperty.PASSWORD).jdbcUrl())
                .isEqualTo("jdbc:postgresql://db/q" + rest);
    }

    @Test
    void postgresUrisAreConvertedToJdbcUrls() {
        assertThat(DatabaseUrl.parse("postgres://us%40er:p%2Fw+d@db.example:6543/q?sslmode=require", null, null))
                .isEqualTo(new Database("jdbc:postgresql://db.example:6543/q?sslmode=require", "us@er", "p/w+d"));
        assertThat(DatabaseUrl.parse("postgresql://db/q", null, null))
                .isEqualTo(new Database("jdbc:postgresql://db/q", null, null));
    }

    @Test
    void userAndPasswordSettingsOverrideThoseInTheUri() {
        assertThat(DatabaseUrl.parse("postgres://u:p@db/q", "other", "secret"))
                .isEqualTo(new Database("jdbc:postgresql://db/q", "other", "secret"));
        assertThat(DatabaseUrl.parse("postgres://u:p@db/q", "", ""))
                .isEqualTo(new Database("jdbc:postgresql://db/q", "u", "p"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a,b/q?target_session_attrs=read-write         | a,b/q?targetServerType=primary
            a,b/q?target_session_attrs=primary            | a,b/q?targetServerType=primary
            a,b/q?load_balance_hosts=random               | a,b/q?loadBalanceHosts=true
            ?host=a,::1&port=5,6&dbname=q                 | a:5,[::1]:6/q
            /q?host=a%2Cb&port=5                          | a:5,b:5/q
            a:5/p?host=b&dbname=q                         | b:5/q
            a:5,b/q?PGPORT=6                              | a:6,b:6/q
            a/q+r?user=u&password=p+w                     | a/q%2Br?user=u&password=p%2Bw
            a/q?connect_timeout=3&keepalives=1            | a/q?connectTimeout=3&tcpKeepAlive=true
            a/q?channel_binding=require&require_auth=md5  | a/q?channelBinding=require&requireAuth=md5
            a/q?gssencmode=disable&krbsrvname=k           | a/q?gssEncMode=disable&kerberosServerName=k
            a/q?sslnegotiation=direct&sslmode=require     | a/q?sslNegotiation=direct&sslmode=require
            a/q?sslmode=require&sslrootcert=ca.pem        | a/q?sslmode=verify-ca&sslrootcert=ca.pem
            a/q?sslmode=REQUIRE&sslrootcert=ca.pem        | a/q?sslmode=verify-ca&sslrootcert=ca.pem
            a/q?sslrootcert=system | a/q?sslmode=verify-full&sslfactory=org.postgresql.ssl.DefaultJavaSSLFactory
            a/q?fallback_application_name=f               | a/q?ApplicationName=f
            a/q?fallback_application_name=f&application_name=n | a/q?ApplicationName=n
            a/q?client_encoding=utf-8                     | a/q
            a/q?options=-c%20search_path=s&currentSchema=s | a/q?options=-c%20search_path=s&currentSchema=s
            """)
    void libpqParametersAreTranslated(String uri, String jdbc) {
        assertThat(DatabaseUrl.parse("postgres://" + uri, null, null).jdbcUrl()).isEqualTo("jdbc:postgresql://" + jdbc);
    }

    /** All the other parameters of libpq 18, and then invalid values and other tools' parameters. */
    @ParameterizedTest
    @ValueSource(strings = {"postgres://db/q?", "jdbc:postgresql://db/q?"})
    void parametersThatTheDriverWouldIgnoreAreRefusedByName(String url) {
        String names = """
                hostaddr passfile keepalives_idle keepalives_interval keepalives_count tcp_user_timeout replication
                requiressl sslcompression sslkeylogfile sslcertmode sslcrl sslcrldir sslsni requirepeer
                ssl_min_protocol_version ssl_max_protocol_version min_protocol_version max_protocol_version
                gssdelegation scram_client_key scram_server_key oauth_issuer oauth_client_id oauth_client_secret
                oauth_scope
                client_encoding connect_timeout keepalives load_balance_hosts target_session_attrs channel_binding
                gssencmode sslmode sslnegotiation targetServerType
                schema search_path pgbouncer pasword SSLMODE
                """;
        for (String name : names.strip().split("\\s+")) {
            assertThatThrownBy(() -> DatabaseUrl.parse(url + name + "=hidden", null, null))
                    .hasMessageStartingWith("The parameter " + name + " in POLYQUEUE_DATABASE_URL ")
                    .hasMessageNotContaining("hidden");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            postgres://u:hidden@/q?host=%2Ftmp                 | Unix sockets are not supported
            postgres://u:hidden@%2Fvar%2Frun/q                 | Unix sockets are not supported
            postgres://db/q?host=db,@abstract                  | Unix sockets are not supported
            postgres:///q                                      | Unix sockets are not supported
            jdbc:postgresql://db/q?host=/tmp                   | Unix sockets are not supported
            postgres://a,b,c/q?port=1,2&password=hidden        | one port for each host
            postgres://db/q?target_session_attrs=standby       | must be one of any, primary, read-write
            postgres://db/q?sslmod=require                     | did you mean sslmode?
            postgres://db/q?service=s                          | The parameter service
            jdbc:postgresql://db/q?service=undefined           | Check that the service is defined
            postgres://db/q?sslrootcert=system&sslmode=require | must be verify-full
            postgres://db/q?sslrootcert=system&sslcert=c       | must be a file
            postgres://db/q?keepalives=0&tcpKeepAlive=true     | keepalives and tcpKeepAlive
            postgres://db/q?password=p&hidden                  | Write & as %26
            postgres://db:port/q?password=p@hidden             | A host or port is invalid
            host=db user=u password=hidden                     | must be a URL
            Server=db;Password=hidden                          | must be a URL
            u:hidden@db/q                                      | must be a URL
            """)
    void theErrorSaysWhatIsWrongWithoutShowingThePassword(String url, String reason) {
        assertThatThrownBy(() -> DatabaseUrl.parse(url, null, null))
                .isInstanceOf(DatabaseSetupException.class)
                .hasMessageContaining(reason)
                .hasMessageNotContaining("hidden");
    }

    @Test
    void urlsOfOtherDatabasesAreRefusedWithoutShowingThePassword() {
        assertThatThrownBy(() -> DatabaseUrl.parse("mysql://u:hidden@db/q", null, null))
                .isInstanceOf(DatabaseSetupException.class)
                .hasMessageContaining("mysql://")
                .hasMessageNotContaining("hidden");
    }

    @ParameterizedTest
    @ValueSource(strings = {"worker-1,u:hidden@worker-2", "worker-1,postgres://u:hidden,too@worker-2/q"})
    void credentialsInTheNodeListAreRefusedWithoutShowingThePassword(String nodes) {
        assertThatThrownBy(() -> Database.checkNodes(List.of(nodes.split(","))))
                .isInstanceOf(DatabaseSetupException.class)
                .hasMessageContaining("entry 2")
                .hasMessageNotContaining("hidden");
    }

    @Test
    void databaseUrlsMayHaveUnderscoresAndSeveralHosts() {
        assertThat(DatabaseUrl.parse("postgres://u:p@my_db:5432/q", null, null))
                .isEqualTo(new Database("jdbc:postgresql://my_db:5432/q", "u", "p"));
        assertThat(DatabaseUrl.parse("jdbc:postgresql://one:5432,[::1]:5433/q", "u", "p")
                        .jdbcUrl())
                .isEqualTo("jdbc:postgresql://one:5432,[::1]:5433/q");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "postgres://u:hidden@localhost:notaport/x",
                "postgres://u:hidden@localhost:99999/x",
                "postgres://u:hidden@/x",
                "postgres://u:hidden@localhost",
                "postgres://u:hidden@localhost/",
                "postgres://u:hid/hidden@localhost/x",
                "postgres://u:hid@hidden@localhost/x",
                "postgres://u:hidden @/db/q",
                "postgres:",
                "postgres:localhost/x",
                "jdbc:postgresql:",
                "jdbc:postgresql:x",
                "jdbc:postgresql:///x",
                "jdbc:postgresql://localhost",
                "jdbc:postgresql://localhost/?password=hidden",
                "jdbc:postgresql://localhost:notaport/x",
                "jdbc:postgresql://u:hidden@localhost/x",
                "localhost:5432/x"
            })
    void databaseUrlsWithoutAValidHostOrDatabaseAreRefused(String url) {
        assertThatThrownBy(() -> DatabaseUrl.parse(url, null, null))
                .isInstanceOf(DatabaseSetupException.class)
                .hasMessageStartingWith(
                        "POLYQUEUE_DATABASE_URL must be a URL such as jdbc:postgresql://host:5432/name or postgres://")
                .hasMessageNotContaining("hidden")
                .satisfies(refusal -> assertThat(refusal.getMessage().lines()).hasSize(1));
    }

    @Test
    void unescapedPasswordsInDatabaseUrisAreRefused() {
        assertThatThrownBy(() -> DatabaseUrl.parse("postgres://u:100%@db/q", null, null))
                .isInstanceOf(DatabaseSetupException.class)
                .hasMessageContaining("%25")
                .hasMessageNotContaining("100");
    }

    @Test
    void printedDatabaseUrlsHideThePassword() {
        assertThat(new Database("jdbc:postgresql://db/q?user=u&password=hidden&ssl=true", "u", "hidden").toString())
                .isEqualTo("jdbc:postgresql://db/q?user=u&password=…&ssl=true");
        assertThat(new Database("jdbc:postgresql://db/q?sslpassword=hidden", null, null).toString())
                .isEqualTo("jdbc:postgresql://db/q?sslpassword=…");
    }
}
