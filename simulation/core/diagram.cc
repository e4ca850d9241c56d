#include "simulation/core/diagram.h"

#include <nlohmann/json.hpp>

#include "slack/base/text/form.h"

namespace simulation {
namespace {

using nlohmann::json;

// Keeps the newest `most` entries. Returns how many it dropped.
template <class List>
std::uint64_t trim(List& list, std::size_t most) {
  std::uint64_t gone = 0;
  for (; list.size() > most; ++gone) list.pop_front();
  return gone;
}

// Appends every "text" string of a Slack message, in order.
void collect_texts(const json& value, std::string& to) {
  if (value.is_array()) {
    for (const json& part : value) collect_texts(part, to);
  }
  if (!value.is_object()) return;
  for (const auto& [name, part] : value.items()) {
    if (name != "text" || !part.is_string()) {
      collect_texts(part, to);
      continue;
    }
    to.append(to.empty() ? "" : "\n").append(part.get<std::string>());
  }
}

std::string request_text(std::string_view body) {
  const auto form = slack::Form::parse(body);
  if (!form || form->at("user_id").empty()) return body.empty() ? "something" : std::string(body);
  return std::string(form->at("user_id")) + " in " + std::string(form->at("channel_id")) + ": " +
         std::string(form->at("command")) + " " + std::string(form->at("text"));
}

std::string response_text(std::string_view body) {
  const json answer = json::parse(body, nullptr, false);
  std::string text;
  if (!answer.is_discarded()) collect_texts(answer, text);
  return text.empty() ? std::string(body) : text;
}

// These steps get no event. Link traffic is drawn as messages instead.
bool is_omitted(std::string_view what) {
  return what == "sends" || what == "gets bytes" || what == "wakes" || what == "ends a batch";
}

}  // namespace

void Diagram::on_step(Time time, std::size_t node, std::string_view what, std::string_view bytes) {
  if (is_omitted(what)) return;
  std::string text(bytes);
  if (what == "is asked") text = request_text(bytes);
  if (what == "answers") text = response_text(bytes);
  if (text.size() > kTextBytesMax) text = text.substr(0, kTextBytesMax) + " ...";
  events_.push_back({time, node, std::string(what), std::move(text)});
  events_left_out_ += trim(events_, kEventsMax);
}

std::uint64_t Diagram::on_send(Time time, std::size_t from, std::size_t to, std::size_t bytes) {
  messages_.push_back({from, to, time, kNever, bytes});
  first_message_ += trim(messages_, kMessagesMax);
  return first_message_ + messages_.size() - 1;
}

void Diagram::on_arrival(Time time, std::uint64_t message) {
  if (message < first_message_) return;
  messages_[message - first_message_].arrived = time;  // The last partial read sets the final time.
}

void Diagram::on_command(CommandKey key, DiagramCommand command) {
  commands_.emplace(std::move(key), std::move(command));
  for (; commands_.size() > kCommandsMax; ++commands_left_out_) commands_.erase(commands_.begin());
}

void Diagram::on_reply(const CommandKey& key, DiagramCommand::Reply reply) {
  const auto found = commands_.find(key);
  if (found != commands_.end()) found->second.reply = std::move(reply);
}

std::string Diagram::channel_name(const std::string& id) const {
  const auto found = channel_names.find(id);
  return found == channel_names.end() ? id : '#' + found->second;
}

void Diagram::add(DiagramChange change) {
  changes_.push_back(std::move(change));
  changes_left_out_ += trim(changes_, kChangesMax);
}

void Diagram::add(DiagramSample sample) {
  samples_.push_back(std::move(sample));
  static_cast<void>(trim(samples_, kSamplesMax));
}

}  // namespace simulation
