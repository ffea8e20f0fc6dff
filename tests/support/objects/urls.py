"""URL checks that the API server and the policy's model have to judge alike."""

VALID = (
    {"url": "http://web.shop.svc:8080/cart"},
    {"url": "HTTPS://Shop.example.com./商品?page=2&mail=a@example.com#top"},
    {"url": "http://10.96.0.7:65535"},
    {"url": "http://[fd00::7]:80/?pageToken=1"},
    {"url": "http://web", "timeout": "10s", "initialDelay": "1h"},
    {"url": "http://web", "httpHeaders": [{"name": "Host", "value": "[fd00::7]:8443"}]},
    {"url": "http://web", "httpHeaders": [{"name": "X-Forwarded-Proto", "value": "https"}]},
    {"url": "http://web", "expectStatus": 401},
)
INVALID = (
    ({"url": "web.shop.svc/cart"}, "Use a valid http or https URL"),
    ({"url": "ftp://web/cart"}, "Use a valid http or https URL"),
    ({"url": "http:///cart"}, "Use a valid http or https URL"),
    ({"url": "http://web..shop/"}, "Use a valid http or https URL"),
    ({"url": "http://web:65536/"}, "Use a valid http or https URL"),
    ({"url": "http://web:http/"}, "Use a valid http or https URL"),
    ({"url": "http://web/my cart"}, "without spaces"),
    ({"url": "http://web/cart\n"}, "without spaces"),
    ({"url": "http://web/\r\nX-Admin: yes"}, "without spaces"),
    ({"url": "https://monitor:s3cr3t@web/cart"}, "must not contain credentials"),
    ({"url": "https://web/cart?page=1&API_KEY=s3cr3t"}, "must not contain credentials"),
    ({"url": "http://web.$(namespace).svc/"}, "must not contain placeholders"),
    ({"url": "http://web", "timeout": "11s"}, "from 1s to 10s"),
    ({"url": "http://web", "timeout": "0s"}, "from 1s to 10s"),
    ({"url": "http://web", "initialDelay": "61m"}, "from 0s to 1h"),
    (
        {"url": "http://web", "httpHeaders": [{"name": "Cookie", "value": "s3cr3t"}]},
        "X-Forwarded-Proto",
    ),
    (
        {"url": "http://web", "httpHeaders": [{"name": "Host", "value": "a\r\nX-Admin: yes"}]},
        "match",
    ),
    ({"url": "http://web", "httpHeaders": [{"name": "Host", "value": "a\n"}]}, "match"),
    ({"url": "http://web", "expectStatus": 500}, "499"),
    ({"url": "http://web", "expectStatus": 429}, "rate limit"),
)
