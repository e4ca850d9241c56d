#include "node/demo/interpreter/phones.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "node/demo/interpreter/prompt_output.h"
#include "node/demo/language/contained_settings.h"
#include "node/os/time_zone.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/html.h"
#include "slack/domain/oncall/contacts/notification.h"

namespace node::cli {
namespace {

constexpr std::int64_t kRingingPriority = 5;  // ntfy's highest.

PhoneMessage read_phone_post(const PhonePost& post) {
  const nlohmann::json body = slack::parse_json(post.body).value_or(nullptr);
  if (post.target.starts_with(kFakeRoomsPath)) {
    std::string title = slack::string_at(body, "text");
    title.resize(std::min(title.size(), title.find('\n')));
    std::erase_if(title, [](char c) { return c == '\\' || c == '*'; });  // Markdown.
    return {post.at, "room " + post.target.substr(kFakeRoomsPath.size()), "", title};
  }
  PhoneMessage message{post.at, slack::string_at(body, "topic"), "ntfy",
                       slack::string_at(body, "title"),
                       slack::number_at(body, "priority") == kRingingPriority};
  const std::string topic = message.person.substr(0, message.person.rfind(kTopicSeparator));
  if (const std::size_t kind = topic.rfind(kTopicSeparator); kind != std::string::npos) {
    message.person = topic.substr(0, kind);
    message.contact = topic.substr(kind + kTopicSeparator.size());
  }
  for (const nlohmann::json& action : slack::child(body, "actions")) {
    const std::string url = slack::string_at(action, "url");
    message.link = url.substr(std::min(url.size(), url.find(slack::oncall::kAcknowledgePath)));
  }
  return message;
}

// The reply on the web page of a link, or else its heading.
std::string reply_in_web_page(std::string_view html) {
  for (const std::string_view tag : {"<output>", "<h1>"}) {
    const std::size_t at = html.find(tag);
    if (at == html.npos) continue;
    html.remove_prefix(at + tag.size());
    return slack::decode_entities(html.substr(0, html.find('<')));
  }
  return std::string(html);
}

}  // namespace

std::vector<PhoneMessage> Phones::messages() const {
  std::vector<PhoneMessage> all;
  for (const PhonePost& post : backend_.phone_posts()) {
    if (!post.body.empty()) all.push_back(read_phone_post(post));  // A withdrawal has no body.
  }
  return all;
}

std::string Phones::sentence_for(const PhoneMessage& message) const {
  const auto local = std::chrono::floor<std::chrono::seconds>(message.at.time_since_epoch()) +
                     utc_offset_of(zone_, message.at).value_or(std::chrono::seconds(0));
  return crdt::concat(message.person, message.rings ? " was woken" : " was notified",
                      message.contact.empty() ? "" : " by ", message.contact, " at ",
                      slack::clock_text(local % std::chrono::days(1)), ": ", message.title);
}

std::string Phones::draw(const std::string& person) const {
  // Messages that are sent together arrive in any order.
  std::map<std::pair<std::string, std::string>, std::string> by_contact;
  for (const PhoneMessage& message : messages()) {
    if (person.empty() || person == message.person)
      by_contact[{message.person, message.contact}].append("\n") += sentence_for(message);
  }
  std::string out;
  for (const auto& [contact, lines] : by_contact) out += lines;
  if (!out.empty()) return out.substr(1);
  return person.empty() ? "all phones are silent" : person + "'s phone is silent";
}

crdt::Result<std::string> Phones::await_link(const std::string& person) {
  std::string link;
  const auto has_page = [&] {
    for (const PhoneMessage& message : messages()) {
      if (message.person == person && !message.link.empty()) link = message.link;
    }
    return !link.empty();
  };
  const auto arrived = backend_.await(has_page, PromptOutput::kExpectWithin);
  if (!arrived) return arrived.error();
  if (!*arrived) return crdt::Error("no page has reached " + person + "'s phone");
  return link;
}

crdt::Result<std::string> Phones::answer(const AnswerLine& line, const std::string& person) {
  auto link = await_link(person);
  if (!link) return link.error();
  if (line.verb != "ack") *link += "&do=" + line.verb;
  const auto reply = backend_.send(line.peer, {.method = "POST", .target = *link});
  if (!reply) return reply.error();
  if (reply->status != 200) return crdt::Error(reply_in_web_page(reply->body));
  return reply_in_web_page(reply->body);
}

}  // namespace node::cli
