package io.timecoin.console.http;

/** Handles the requests that the web server has authorized. */
public interface ConsoleHandler {
    /** Returns the content of a page. An event stream calls this repeatedly. */
    HttpReply get(PageRequest request) throws InterruptedException;

    /** Performs an authorized change. */
    HttpReply post(PageRequest request);
}
