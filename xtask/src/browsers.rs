//! Finds or installs the browsers for tests and benchmarks, and passes their paths to Node.js.

use crate::process::{command, is_ci, output};
use crate::tools::{apt_install, installs_without_asking, node_modules};
use anyhow::{Context, Result};
use std::env;
use std::path::PathBuf;
use std::process::Command;
use which::which;

/// A program that an environment variable names, or else the first candidate that exists.
pub(crate) struct Program {
    pub(crate) name: &'static str,
    pub(crate) env_variable: &'static str,
    pub(crate) candidates: &'static [&'static str],
    /// The Debian packages to install if the program is missing.
    pub(crate) packages: &'static [&'static str],
}

pub(crate) const CHROME: Program = Program {
    name: "Chrome or Chromium",
    env_variable: "CHROME_PATH",
    candidates: &[
        "chromium",
        "chromium-browser",
        "google-chrome",
        "chrome",
        "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
        "/Applications/Chromium.app/Contents/MacOS/Chromium",
        r"C:\Program Files\Google\Chrome\Application\chrome.exe",
        r"C:\Program Files (x86)\Google\Chrome\Application\chrome.exe",
        r"%LOCALAPPDATA%\Google\Chrome\Application\chrome.exe",
        r"C:\Program Files (x86)\Microsoft\Edge\Application\msedge.exe",
        "/Applications/Microsoft Edge.app/Contents/MacOS/Microsoft Edge",
    ],
    // These fonts have the metrics of Arial and Times New Roman.
    packages: &["chromium", "fonts-liberation"],
};

/// Chromium without its user interface. It opens a page in less than half the time.
const HEADLESS_SHELL: Program = Program {
    name: "Chromium's headless shell",
    env_variable: "HEADLESS_SHELL_PATH",
    candidates: &["chromium-headless-shell", "chrome-headless-shell"],
    packages: &["chromium-headless-shell"],
};

pub(crate) const CHROMEDRIVER: Program = Program {
    name: "ChromeDriver",
    env_variable: "CHROMEDRIVER",
    candidates: &["chromedriver"],
    packages: &["chromium-driver"],
};

const FIREFOX: Program = Program {
    name: "Firefox",
    env_variable: "FIREFOX_PATH",
    candidates: &[
        "firefox-esr",
        "firefox",
        "/Applications/Firefox.app/Contents/MacOS/firefox",
        r"C:\Program Files\Mozilla Firefox\firefox.exe",
        r"%LOCALAPPDATA%\Mozilla Firefox\firefox.exe",
    ],
    packages: &["firefox-esr"],
};

const WEBKIT: Program = Program {
    name: "WebKitGTK's WebDriver",
    env_variable: "WEBKIT_DRIVER",
    candidates: &["WebKitWebDriver"],
    packages: &["webkit2gtk-driver"],
};

const XVFB: Program = Program {
    name: "Xvfb, which WebKit needs,",
    env_variable: "XVFB_PATH",
    candidates: &["Xvfb"],
    packages: &["xvfb"],
};

impl Program {
    fn find(&self) -> Option<PathBuf> {
        let path_from_env = env::var_os(self.env_variable).map(PathBuf::from);
        // Windows installs a program here for a user who is not an administrator.
        let user_programs = env::var("LOCALAPPDATA").unwrap_or_default();
        let locate = |candidate: &&str| which(candidate.replace("%LOCALAPPDATA%", &user_programs)).ok();
        path_from_env.or_else(|| self.candidates.iter().find_map(locate))
    }

    /// The program's path, after installing it if necessary.
    pub(crate) fn require(&self) -> Result<PathBuf> {
        let not_found_message = || format!("{} was not found; install it or set {}", self.name, self.env_variable);
        if self.find().is_none() {
            apt_install(self.packages).with_context(not_found_message)?;
        }
        self.find().with_context(not_found_message)
    }
}

/// Sets up Firefox and WebKit. They are required in CI; elsewhere their tests are skipped if they are missing.
pub(crate) fn set_up_other_browsers() -> Result<()> {
    for program in [FIREFOX, WEBKIT, XVFB] {
        match program.require() {
            Err(error) if is_ci() => return Err(error),
            Err(error) => eprintln!("  some tests will be skipped: {error:#}"),
            Ok(_) => {}
        }
    }
    Ok(())
}

/// The headless shell only saves time, so the user is never asked to install it.
fn headless_shell() -> Option<PathBuf> {
    if installs_without_asking() { HEADLESS_SHELL.require().ok() } else { HEADLESS_SHELL.find() }
}

/// Installs a Chinese font if fontconfig finds none. Without it, layout tests would measure placeholder boxes.
fn set_up_chinese_font() {
    if output(command("fc-list").arg(":lang=zh")).is_some_and(|fonts| fonts.is_empty())
        && let Err(error) = apt_install(&["fonts-wqy-microhei"])
    {
        eprintln!("  Chinese text will not be drawn: {error:#}");
    }
}

/// Node.js, with the locations of the npm tools and the browsers in its environment.
pub(crate) fn nodejs() -> Result<Command> {
    let mut node = command("node");
    node.env("RAFTWERK_NPM", node_modules()?).env(CHROME.env_variable, CHROME.require()?);
    node.envs([FIREFOX, WEBKIT, XVFB].iter().filter_map(|program| Some((program.env_variable, program.find()?))));
    Ok(node)
}

/// The test runner of Node.js, optionally limited to the tests whose name matches.
pub(crate) fn node_test(name_pattern: Option<&str>) -> Result<Command> {
    let mut node = nodejs()?;
    set_up_chinese_font();
    // Prefer the faster headless shell if it is available, unless the user has chosen a browser with CHROME_PATH.
    if env::var_os(CHROME.env_variable).is_none()
        && let Some(shell_path) = headless_shell()
    {
        node.env(HEADLESS_SHELL.env_variable, shell_path);
    }
    node.args(["--test", "--test-reporter=spec", "--test-reporter-destination=stdout"])
        .args(name_pattern.map(|name_pattern| format!("--test-name-pattern={name_pattern}")));
    Ok(node)
}
