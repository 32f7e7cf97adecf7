package io.timecoin.console.http;

import java.io.IOException;

/** Handles the requests that the web server has authorized. */
public interface Site {
    /** Returns the content of a page. An event stream calls this repeatedly. */
    Answer get(PageRequest question) throws InterruptedException;

    /** Performs an authorized change. */
    Answer post(PageRequest question) throws IOException;
}
