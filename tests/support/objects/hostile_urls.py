"""Links that no one may propose."""

HOSTILE_URLS = (
    "javascript:alert(1)",
    "file:///etc/passwd",
    "//wiki.example",
    "https://",
    "https://alice:hunter2@wiki.example",
    "https://bank.example@evil.example",
    "https://bank.example\\@evil.example",
    "https://b\u0430nk.example",
    "https://wiki.example/a b",
    "https://wiki.example/\nStatus: Succeeded",
    "https://wiki.example/\u202egpj.exe",
    "https://wiki.example/`<!channel>`",
    "https://wiki.example/|<b>click</b>",
)
