#include "node/demo/prompt/line_input.h"

#include <poll.h>
#include <sys/signalfd.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <clocale>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <cwchar>
#include <utility>

#include "crdt/base/check.h"
#include "node/os/clock.h"
#include "slack/base/json/json_file.h"

namespace node::cli {
namespace {

constexpr int kHistoryLinesMax = 500;
constexpr int kWorkEveryMs = 15;
constexpr std::size_t kScriptMebibytesMax = 64;
constexpr std::string_view kScriptByteOrderMark = "\xEF\xBB\xBF";

bool is_input_a_file() {
  struct stat status{};
  return ::fstat(STDIN_FILENO, &status) == 0 && S_ISREG(status.st_mode);
}

bool starts_as_utf16(std::string_view bytes) {
  return bytes.starts_with("\xFF\xFE") || bytes.starts_with("\xFE\xFF") ||
         bytes.substr(0, 2).contains('\0');
}

}  // namespace

LineInput::LineInput() {
  sigset_t stops;
  sigemptyset(&stops);
  for (const int number : {SIGINT, SIGTERM, SIGHUP}) sigaddset(&stops, number);
  CHECK(::pthread_sigmask(SIG_BLOCK, &stops, nullptr) == 0);
  signals_ = ::signalfd(-1, &stops, SFD_NONBLOCK | SFD_CLOEXEC);
  CHECK(signals_ >= 0);
  std::signal(SIGPIPE, SIG_IGN);  // A closed output pipe must not prevent the cleanup.
  if (::isatty(STDIN_FILENO) == 1 && ::isatty(STDOUT_FILENO) == 1) edit();
}

void LineInput::edit() {
  // Without a UTF-8 locale, libedit shows other characters as numeric escapes.
  if (std::setlocale(LC_CTYPE, "") == nullptr || MB_CUR_MAX == 1) {
    std::setlocale(LC_CTYPE, "C.UTF-8");
  }
  editor_.reset(el_init("muster", stdin, stdout, stderr));
  history_.reset(history_init());
  if (!editor_ || !history_) return editor_.reset();
  HistEvent event{};
  history(history_.get(), &event, H_SETSIZE, kHistoryLinesMax);
  history(history_.get(), &event, H_SETUNIQUE, 1);
  el_set(editor_.get(), EL_CLIENTDATA, this);
  el_set(editor_.get(), EL_PROMPT, &prompt_of);
  el_set(editor_.get(), EL_GETCFN, &read_key);
  el_set(editor_.get(), EL_HIST, history, history_.get());
  el_set(editor_.get(), EL_EDITOR, "emacs");
}

char* LineInput::prompt_of(EditLine* editor) {
  LineInput* self = nullptr;
  el_get(editor, EL_CLIENTDATA, &self);
  return self->prompt_.data();
}

// Reads one character, which may have several bytes. Returns 0 at the end of the input.
int LineInput::read_key(EditLine* editor, wchar_t* key) {
  LineInput* self = nullptr;
  el_get(editor, EL_CLIENTDATA, &self);
  constexpr auto kCutShort = static_cast<std::size_t>(-2);
  std::mbstate_t state{};
  for (std::size_t used = kCutShort; used == kCutShort;) {
    while (!self->wait(true, -1)) {
      if (self->interrupted_) return 0;
    }
    char byte = 0;
    if (::read(STDIN_FILENO, &byte, 1) != 1) return 0;
    used = std::mbrtowc(key, &byte, 1, &state);
    if (used == static_cast<std::size_t>(-1)) *key = L'\uFFFD';
  }
  return 1;
}

std::optional<std::string> LineInput::next_edited() {
  int size = 0;
  const char* line = el_gets(editor_.get(), &size);
  if (interrupted() || line == nullptr || size <= 0) return std::nullopt;
  HistEvent event{};
  if (line[0] != '\n') history(history_.get(), &event, H_ENTER, line);
  std::string text(line, static_cast<std::size_t>(size));
  if (text.back() == '\n') text.pop_back();
  return text;
}

LineInput::~LineInput() { ::close(signals_); }

// Returns true if `for_input` is set and input is ready. Also records a pending signal.
bool LineInput::wait(bool for_input, int timeout_ms) {
  if (work_) {
    work_();
    if (timeout_ms < 0 || timeout_ms > kWorkEveryMs) timeout_ms = kWorkEveryMs;
  }
  pollfd entries[2] = {{signals_, POLLIN, 0}, {STDIN_FILENO, POLLIN, 0}};
  if (::poll(entries, for_input ? 2 : 1, timeout_ms) <= 0) return false;
  if (entries[0].revents != 0) interrupted_ = true;
  return for_input && entries[1].revents != 0;
}

std::optional<std::string> LineInput::next(const std::string& prompt) {
  prompt_ = prompt;
  if (editor_) return next_edited();
  for (;;) {
    if (interrupted()) return std::nullopt;
    const std::size_t end = buffer_.find('\n');
    if (end != std::string::npos) {
      std::string line = buffer_.substr(0, end);
      buffer_.erase(0, end + 1);
      return line;
    }
    if (at_end_ || buffer_.size() > kLineBytesMax) {
      if (buffer_.empty() || buffer_.size() > kLineBytesMax) return std::nullopt;
      return std::exchange(buffer_, {});
    }
    if (wait(true, -1)) read_more();
  }
}

void LineInput::read_more() {
  char bytes[4096];  // A few lines of a script.
  const ssize_t count = ::read(STDIN_FILENO, bytes, sizeof bytes);
  if (count > 0)
    (is_streaming_ ? buffer_ : undecoded_).append(bytes, static_cast<std::size_t>(count));
  if (count == 0 || (count < 0 && errno != EINTR && errno != EAGAIN)) at_end_ = true;
  if (!is_streaming_) decode();
}

void LineInput::decode() {
  if (!is_input_a_file() && !starts_as_utf16(undecoded_)) {
    const bool is_too_short =
        undecoded_.size() < kScriptByteOrderMark.size() && !undecoded_.contains('\n');
    if (is_too_short && !at_end_) return;
    is_streaming_ = true;
    buffer_ = std::exchange(undecoded_, {});
    if (buffer_.starts_with(kScriptByteOrderMark)) buffer_.erase(0, kScriptByteOrderMark.size());
    return;
  }
  if (undecoded_.size() > kScriptMebibytesMax << 20) {
    at_end_ = true;
    error_ = crdt::Error("standard input is larger than " + std::to_string(kScriptMebibytesMax) +
                         " MiB");
    return;
  }
  if (!at_end_) return;
  auto text = slack::decode_text_file(std::exchange(undecoded_, {}));
  if (!text) {
    error_ = crdt::Error("standard input: " + text.error().message);
    return;
  }
  buffer_ = *std::move(text);
  if (!buffer_.contains('\n')) std::ranges::replace(buffer_, '\r', '\n');
}

const std::string& LineInput::peek() {
  while (!editor_ && !at_end_ && buffer_.size() < kLineBytesMax && wait(true, 0)) read_more();
  return buffer_;
}

bool LineInput::pause(std::chrono::milliseconds time) {
  const crdt::Instant end = read_clock().steady + time;
  while (!interrupted_) {
    const auto left = std::chrono::ceil<std::chrono::milliseconds>(end - read_clock().steady);
    if (left.count() <= 0) break;
    wait(false, static_cast<int>(left.count()));
  }
  return !interrupted();
}

bool LineInput::interrupted() {
  if (!interrupted_) wait(false, 0);
  return interrupted_;
}

}  // namespace node::cli
