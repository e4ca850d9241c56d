#include "slack/workspace/persona/front/pair_form.h"

#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/workspace/outbound/block_kit.h"
#include "slack/workspace/persona/front/views.h"
#include "slack/workspace/persona/input/emoji.h"

namespace slack::persona {
namespace {

using nlohmann::json;

json text_element(const std::string& initial, std::size_t length_max) {
  json element = {{"type", "plain_text_input"}, {"max_length", length_max}};
  if (!initial.empty()) element["initial_value"] = initial;
  return element;
}

// Reads a submission's inputs and collects their errors.
struct FormInputs {
  json values;
  FormErrors errors{};

  [[nodiscard]] const json& at(const char* id) const { return child(child(values, id), id); }

  std::string text(const char* id, const auto& parse) {
    const crdt::Result<std::string> parsed = parse(string_at(at(id), "value"));
    if (parsed) return *parsed;
    std::string& error = errors[id] = parsed.error().message + '.';
    if (is_lower(error[0])) error[0] = static_cast<char>(error[0] - 'a' + 'A');
    return {};
  }
};

void choose_picture(FormInputs& inputs, const std::string& request, Pair& pair) {
  const std::string url = inputs.text(
      "url", [](const auto& text) { return parse_picture_source(text, Sources::kWeb); });
  const json& files = child(inputs.at("upload"), "files");
  const json& choices = child(inputs.at("photo"), "selected_options");
  if (files.size() + choices.size() + (url.empty() ? 0 : 1) > 1) {
    inputs.errors[url.empty() ? "photo" : "url"] = "Choose the picture in only one way.";
  }
  if (!url.empty()) pair.incoming = {PictureOrigin::kUser, url, request};
  for (const json& file : files) {
    const std::string source = string_at(file, "url_private");
    if (number_at(file, "size") > static_cast<std::int64_t>(kPictureInputBytesMax)) {
      inputs.errors["upload"] = "A picture can have at most 20 MB.";
    } else if (!source.starts_with("http") || source.size() > kSourceBytesMax) {
      inputs.errors["upload"] =
          "Slack did not share this file with Muster. Please upload it again.";
    }
    pair.incoming = {PictureOrigin::kSlackFile, source, request};
  }
  for (const json& choice : choices) {
    if (string_at(choice, "value") == "current") {
      pair.incoming = {PictureOrigin::kAvatar, "", request};
    } else {
      pair = {.name = pair.name};
    }
  }
}

}  // namespace

json pair_form(const User& user, const std::string& emoji) {
  const bool exists = user.pairs.contains(emoji);
  const Pair pair = exists ? user.pairs.at(emoji) : Pair{};
  json choices = json::array({kit::option("Use my current photo", "current")});
  if (!pair.picture.hash.empty() || pair.incoming)
    choices.push_back(kit::option("Remove this pair's picture", "none"));
  json blocks = json::array({
      kit::input(
          "emoji", "Status emoji",
          "Such as palm_tree. Enter \"default\" for the pair that applies when no other does.",
          text_element(emoji, kEmojiBytesMax)),
      kit::input("name", "Display name", "Leave it empty to keep your own name.",
                 text_element(pair.name, kNameCharsMax)),
      kit::input("upload", pair.picture.hash.empty() ? "Picture" : "Replace the saved picture",
                 "PNG, JPEG, GIF, WebP, HEIC or AVIF. It is cropped to a square.",
                 {{"type", "file_input"},
                  {"max_files", 1},
                  {"filetypes", {"png", "jpg", "jpeg", "gif", "webp", "heic", "heif", "avif"}}}),
      kit::input("url", "Or a link to a picture", "", {{"type", "url_text_input"}}),
      kit::input("photo", "Or", "", {{"type", "checkboxes"}, {"options", choices}}),
  });
  blocks[0]["optional"] = false;
  if (exists) {
    const json remove = kit::confirmed(action_button("Remove pair", "remove", emoji),
                                       "The pair's name and picture will be deleted.");
    blocks.push_back(kit::actions(json::array({remove})));
  }
  json view = kit::modal(exists ? "Edit a pair" : "Add a pair", blocks);
  view["submit"] = kit::text("Save");
  view["callback_id"] = std::string(kActionPrefix) + "save";
  if (exists) view["private_metadata"] = json_text({{"emoji", emoji}, {"name", pair.name}});
  return view;
}

FormErrors submit_pair_form(const ViewSubmission& submission, User& user) {
  FormInputs inputs{parse_json(submission.values_json).value_or(nullptr)};
  const json shown = parse_json(submission.private_metadata).value_or(nullptr);
  const std::string old_emoji = string_at(shown, "emoji");
  const bool exists = user.pairs.contains(old_emoji);
  Pair pair = exists ? user.pairs.at(old_emoji) : Pair{};
  const std::string emoji = inputs.text("emoji", parse_pair_key);
  const std::string name = inputs.text("name", parse_display_name);
  // An untouched field does not undo a change that was made while the form was open.
  if (!exists || name != string_at(shown, "name")) pair.name = name;
  if (pair.incoming && !pair.incoming->error.empty()) pair.incoming.reset();
  const std::string request = to_string(submission.command.id);
  choose_picture(inputs, request, pair);
  if (!inputs.errors.empty()) return inputs.errors;

  if (pair.empty()) return {{"name", "Enter a name, choose a picture, or both."}};
  if (emoji != old_emoji && user.pairs.contains(emoji)) {
    return {{"emoji", "You already have a pair for this emoji. Edit that one instead."}};
  }
  if (!exists && user.pairs.size() >= kPairsMax) {
    return {{"emoji", "You can have at most " + std::to_string(kPairsMax) + " pairs."}};
  }
  user.pairs.erase(old_emoji);
  user.pairs[emoji] = pair;
  if (emoji != old_emoji && is_custom_emoji(emoji)) user.emoji_checks[emoji] = {request};
  user.enroll();
  return {};
}

Decision decision_in(const ViewSubmission& submission) {
  FormInputs inputs{parse_json(submission.values_json).value_or(nullptr)};
  const std::string emoji = inputs.text("emoji", parse_pair_key);
  Decision decision{.text = "saved the pair for " + emoji, .subjects = {emoji}, .adds_up = true};
  const json shown = parse_json(submission.private_metadata).value_or(nullptr);
  if (shown.is_object()) decision.subjects.push_back(string_at(shown, "emoji"));
  return decision;
}

}  // namespace slack::persona
