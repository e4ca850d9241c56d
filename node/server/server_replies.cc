#include "node/server/server_replies.h"

#include <re2/re2.h>
#include <utility>

#include "node/net/curl_multi.h"
#include "slack/base/text/re2_view.h"

namespace node {
namespace {

constexpr std::size_t kServerRefusalBytesMax = 2000;

}  // namespace

void ServerReplies::watch(CURL* easy) {
  set_curl_option(easy, CURLOPT_HEADERFUNCTION, &take_line);
  set_curl_option(easy, CURLOPT_HEADERDATA, this);
}

std::string ServerReplies::take_refusal() {
  continues_ = false;
  return std::exchange(refusal_, {});
}

std::size_t ServerReplies::take_line(char* data, std::size_t, std::size_t size, void* replies) {
  static_cast<ServerReplies*>(replies)->note({data, size});
  return size;
}

// An IMAP server also says BYE when it is asked to log out, so that replaces no refusal.
void ServerReplies::note(std::string_view line) {
  static const re2::RE2 kSmtp(R"([45]\d\d([ -])(?:(\d\.\d+\.\d+) )?([^\r\n]*))", re2::RE2::Latin1);
  static const re2::RE2 kImap(R"((?i)(?:\w+ (?:NO|BAD)|\* (BYE)) ([^\r\n]*))", re2::RE2::Latin1);
  re2::StringPiece unread = slack::re2_view(line);
  std::string mark;
  std::string code;
  std::string text;
  if (re2::RE2::Consume(&unread, kSmtp, &mark, &code, &text)) {
    refusal_ = (std::exchange(continues_, mark == "-") ? refusal_ : code) + ' ' + text;
  } else if (re2::RE2::Consume(&unread, kImap, &mark, &text) &&
             (mark.empty() || refusal_.empty())) {
    refusal_ = text;
  }
  if (refusal_.size() > kServerRefusalBytesMax) refusal_.resize(kServerRefusalBytesMax);
}

}  // namespace node
