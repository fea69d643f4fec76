package dev.polyqueue.testing;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.slf4j.LoggerFactory;
import org.springframework.boot.logging.LoggingSystem;

class SharedLoggingSystemTest {

    @RegisterExtension
    final LogCapture log = new LogCapture(SharedLoggingSystemTest.class);

    @Test
    void noEventIsDroppedWhenOneServerClosesAndAnotherStarts() {
        LoggingSystem logging = LoggingSystem.get(getClass().getClassLoader());
        logging.cleanUp();
        logging.beforeInitialize();

        LoggerFactory.getLogger(getClass()).info("kept");

        assertThat(log.lines()).containsExactly("INFO kept");
    }
}
