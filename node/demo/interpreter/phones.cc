#include "node/demo/interpreter/phones.h"

#include <algorithm>
#include <tuple>

#include "node/demo/interpreter/prompt_output.h"
#include "node/os/time_zone.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/html.h"
#include "slack/base/text/shown_time.h"

namespace node::cli {
namespace {

// Messages that are sent together arrive within this time, and in any order.
constexpr std::chrono::milliseconds kSentTogetherWithin{500};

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
  backend_.with_phones([&](const PhoneNetwork& phones) { all.assign_range(phones.messages()); });
  return all;
}

std::string Phones::sentence_for(const PhoneMessage& message) const {
  const std::chrono::sys_seconds local(
      std::chrono::floor<std::chrono::seconds>(message.at.time_since_epoch()) +
      utc_offset_of(zone_, message.at).value_or(std::chrono::seconds(0)));
  const auto day = std::chrono::floor<std::chrono::days>(local);
  return crdt::concat(slack::shown_day(day, std::chrono::year_month_day(day).year()), "  ",
                      message.person, message.rings ? " was woken" : " was notified",
                      message.contact.empty() ? "" : " by ", message.contact, " at ",
                      slack::clock_text(local - day), ": ", message.title);
}

std::string Phones::draw(const std::string& person) const {
  std::vector<PhoneMessage> all = messages();
  std::erase_if(all,
                [&](const PhoneMessage& one) { return !person.empty() && person != one.person; });
  for (std::size_t at = 1; at < all.size(); ++at) {
    if (all[at].at < all[at - 1].at + kSentTogetherWithin) all[at].at = all[at - 1].at;
  }
  std::ranges::stable_sort(
      all, {}, [](const PhoneMessage& one) { return std::tie(one.at, one.person, one.contact); });
  std::string out;
  for (const PhoneMessage& message : all) out.append("\n") += sentence_for(message);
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
