package dev.polyqueue.security;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The setting {@code polyqueue.forwarded-headers}.
 *
 * @param forwardedHeaders whether to trust the headers {@code X-Forwarded-For}, {@code -Host}, {@code -Port},
 *     {@code -Proto} and {@code -Prefix}, in the console, the login and Swagger UI, and by default in all APIs. Enable
 *     it only behind a proxy that sets or removes them
 */
@ConfigurationProperties("polyqueue")
record ProxySettings(@DefaultValue("false") boolean forwardedHeaders) {}
