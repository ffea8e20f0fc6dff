from countersign.operations.objects.harmless import harmless_words, is_harmless


def test_numbers_quantities_durations_versions_and_short_words_are_harmless():
    values = ["", "4", "-1", "0.25", "80%", "512Mi", "2g", "1h30m", "250ms", "v1.2.3", "2.0-rc.1"]
    values += ["info", "DEBUG", "True", "production"]
    assert [value for value in values if not is_harmless("SETTING", value)] == []


def test_any_other_value_is_not_harmless():
    values = ["made-up-value", "hunter2", "aB3dE", "qWeRtY", "4111111111111111", "9f86d08", "a b"]
    values += ["https://db", "10.1.2.3", "correcthorsebattery", "info\n", "４"]
    assert [value for value in values if is_harmless("SETTING", value)] == []


def test_under_a_name_that_suggests_a_credential_only_a_boolean_is_harmless():
    for name in ("STRIPE_KEY", "dbPassword", "PIN", "SMTP_PW", "--api-token", "-p", "SENTRY_DSN"):
        assert not is_harmless(name, "swordfish"), name
        assert not is_harmless(name, "1234"), name
        assert is_harmless(name, "false"), name
    assert is_harmless("SHIPPING", "fast")


def test_a_command_keeps_its_flags_and_harmless_values():
    words = ["serve", "--workers=4", "--url=https://db", "--salt", "abc", "-v", "x9y8z7", "-pabc"]
    assert harmless_words(words) == [
        *("serve", "--workers=4", "--url=(hidden)", "--salt", "(hidden)", "-v"),
        *("(hidden)", "(hidden)"),
    ]


def test_a_script_does_not_look_like_an_assignment():
    for script in ("MODE=live rake purge", "MODE=live;purge", "MODE=$(purge)"):
        assert harmless_words(["sh", "-c", script]) == ["sh", "-c", "(hidden)"]
    assert harmless_words(["env", "HOST=db-1", "MODE=live"]) == [
        "env",
        "HOST=(hidden)",
        "MODE=live",
    ]


def test_a_command_with_a_known_password_shows_no_word():
    assert set(harmless_words(["rabbitmqctl", "add_user", "web", "swordfish"])) == {"(hidden)"}
