package dev.polyqueue.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.openqa.selenium.chrome.ChromeDriver;

@Slow
@EnabledOnOs(OS.LINUX)
class BrowserIT {

    @Test
    void aBrowserThatQuitsLeavesNoProcess() {
        ChromeDriver driver = Browser.launch(false);
        Map<?, ?> details = (Map<?, ?>) driver.getCapabilities().getCapability("chrome");
        String profile = details.get("userDataDir").toString();
        assertThat(processesWith(profile)).isNotEmpty();

        driver.quit();

        await().until(() -> processesWith(profile), List::isEmpty);
    }

    private static List<ProcessHandle> processesWith(String argument) {
        return ProcessHandle.allProcesses()
                .filter(process -> process.info().commandLine().orElse("").contains(argument))
                .toList();
    }
}
