//! The large mailbox providers. Their users are strangers to each other, whereas any other domain may be one company.

/// Each one's name, and its most common domains. A missing domain only delays an alarm.
pub const MAILBOX_PROVIDERS: [(&str, &str); 23] = [
    ("Gmail", "gmail.com googlemail.com"),
    (
        "Outlook",
        "outlook.com hotmail.com live.com msn.com outlook.de outlook.fr hotmail.co.uk hotmail.de hotmail.es hotmail.fr hotmail.it",
    ),
    (
        "Yahoo",
        "yahoo.com ymail.com aol.com yahoo.co.uk yahoo.co.jp yahoo.de yahoo.es yahoo.fr yahoo.it",
    ),
    ("iCloud", "icloud.com me.com mac.com"),
    // It refuses senders that are not registered there.
    ("Apple's private relay", "privaterelay.appleid.com"),
    ("Proton", "proton.me protonmail.com pm.me"),
    ("GMX", "gmx.com gmx.de gmx.net gmx.at gmx.ch web.de mail.com"),
    ("T-Online", "t-online.de"),
    ("Orange", "orange.fr wanadoo.fr"),
    ("Free", "free.fr"),
    ("La Poste", "laposte.net"),
    ("Libero", "libero.it virgilio.it"),
    ("BT", "btinternet.com"),
    ("Comcast", "comcast.net"),
    ("AT&T", "att.net sbcglobal.net"),
    ("Yandex", "yandex.ru yandex.com"),
    ("VK Mail", "mail.ru bk.ru inbox.ru list.ru"),
    ("Seznam", "seznam.cz"),
    ("WP", "wp.pl o2.pl"),
    ("UOL", "uol.com.br bol.com.br"),
    ("QQ", "qq.com"),
    ("NetEase", "163.com 126.com"),
    ("Naver", "naver.com"),
];

/// Whether this is the name of one.
pub fn is_mailbox_provider(name: &str) -> bool {
    MAILBOX_PROVIDERS.iter().any(|(known, _)| *known == name)
}
