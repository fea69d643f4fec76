/** Posts messages to HTTP endpoints according to their delivery policies (contract sections 5.5 and 5.6). */
@NullMarked
package dev.polyqueue.api.aws.sns.http;

import org.jspecify.annotations.NullMarked;
