/** The forms with input that has not been sent. While there is one, nothing may replace the screen unasked. */
export const drafts = new Set();

/** The changes that are partly made, such as an import. Only this page knows where to continue them. */
export const unfinished = new Set();

addEventListener('beforeunload', (event) => drafts.size > 0 && event.preventDefault());
