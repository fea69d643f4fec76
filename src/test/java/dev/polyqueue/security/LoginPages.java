package dev.polyqueue.security;

import dev.polyqueue.testing.Browser;
import java.util.List;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.support.ui.ExpectedConditions;

/** The login page and the console in a browser, used as a person would. */
final class LoginPages implements AutoCloseable {

    final Browser browser;
    private final String url;

    LoginPages(String url) {
        this(url, Browser.start());
    }

    LoginPages(String url, Browser browser) {
        this.browser = browser;
        this.url = url;
    }

    void open(String path) {
        browser.driver().get(url + path);
    }

    WebElement see(By what) {
        return browser.await().until(ExpectedConditions.visibilityOfElementLocated(what));
    }

    void seeText(String text) {
        browser.await().until(ExpectedConditions.textToBePresentInElementLocated(By.tagName("body"), text));
    }

    void press(String button) {
        see(By.xpath("//button[normalize-space()='%s']".formatted(button))).click();
    }

    /** Fills in the form of the server or of the provider. */
    void logIn(String name, String password) {
        see(By.name("username")).sendKeys(Keys.chord(Keys.CONTROL, "a"), name);
        see(By.name("password")).sendKeys(Keys.chord(Keys.CONTROL, "a"), password, Keys.ENTER);
    }

    void logInAtProvider(String name) {
        see(By.linkText("Log in with Example SSO")).click();
        browser.await().until(ExpectedConditions.urlContains("//127.0.0.1:"));
        logIn(name, OpenIdProvider.PASSWORD);
    }

    /** The name and the role that the console shows. */
    List<String> user() {
        return List.of(
                see(By.cssSelector(".user .name")).getText(),
                see(By.cssSelector(".user .tag")).getText());
    }

    void createQueue(String name) {
        // Once a list has turned out to be empty, another link replaces the first
        browser.await().ignoring(StaleElementReferenceException.class).until(driver -> {
            driver.findElement(By.cssSelector("a[href^='#/new']")).click();
            return true;
        });
        see(By.cssSelector(".settings input[required]")).sendKeys(name, Keys.ENTER);
        seeText("No messages");
    }

    void logOut() {
        press("Log out");
        see(By.name("password"));
    }

    @Override
    public void close() {
        browser.close();
    }
}
