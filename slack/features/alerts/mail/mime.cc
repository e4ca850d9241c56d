#include "slack/features/alerts/mail/mime.h"
#include "slack/base/text/ascii.h"

#include <gmime/gmime.h>
#include <algorithm>
#include <memory>

namespace slack::alerts {
namespace {

// GMime parses nested groups of addresses by recursion, and a colon begins each.
constexpr std::size_t kHeaderColonsMax = 200;
constexpr std::string_view kAddressHeaders[] = {
    "from",    "sender",       "reply-to",      "to",         "cc", "bcc",
    "resent-", "delivered-to", "x-original-to", "envelope-to"};
// Each header and each part costs far more time than its bytes.
constexpr std::size_t kStructureLinesMax = 5000;

template <class Object>
auto owned(Object* object) {
  return std::unique_ptr<Object, void (*)(void*)>(object, g_object_unref);
}

std::string or_empty(const char* text) { return text == nullptr ? "" : text; }

bool is_address_header(std::string_view line) {
  return std::ranges::any_of(kAddressHeaders, [&](std::string_view name) {
    return equal_ignoring_case(line.substr(0, name.size()), name);
  });
}

// Ends the message where it exceeds one of the limits.
std::string_view within_mime_limits(std::string_view bytes) {
  std::size_t start = 0;  // Of the line with its continuations.
  std::size_t colons = 0;
  std::size_t lines = 0;
  for (std::size_t at = 0; at < bytes.size(); ++at) {
    const std::string_view next = bytes.substr(at + 1, 2);
    if (bytes[at] == '\n' && next.find_first_of(" \t") != 0) {
      lines += colons > 0 || next == "--" ? 1 : 0;
      colons = 0;
      start = at + 1;
    }
    const bool is_nested =
        bytes[at] == ':' && ++colons == kHeaderColonsMax && is_address_header(bytes.substr(start));
    if (is_nested || lines > kStructureLinesMax) return bytes.substr(0, at);
  }
  return bytes;
}

void add_addresses(InternetAddressList* list, std::vector<std::string>& out) {
  for (int i = 0; list != nullptr && i < internet_address_list_length(list); ++i) {
    InternetAddress* address = internet_address_list_get_address(list, i);
    if (INTERNET_ADDRESS_IS_MAILBOX(address))
      out.push_back(or_empty(
          internet_address_mailbox_get_addr(reinterpret_cast<InternetAddressMailbox*>(address))));
  }
}

// Text that is not what its label says is most often Windows-1252.
std::string text_of_part(GMimeTextPart* part) {
  using Text = std::unique_ptr<char, void (*)(void*)>;
  const Text text(g_mime_text_part_get_text(part), g_free);
  if (!text || g_utf8_validate(text.get(), -1, nullptr) != 0) return or_empty(text.get());
  const Text converted(
      g_convert(text.get(), -1, "UTF-8", "WINDOWS-1252", nullptr, nullptr, nullptr), g_free);
  return converted ? converted.get() : text.get();
}

void add_mime_part(GMimeObject*, GMimeObject* object, void* data) {
  if (!GMIME_IS_PART(object)) return;
  auto& message = *static_cast<MimeMessage*>(data);
  auto* part = reinterpret_cast<GMimePart*>(object);
  if (!GMIME_IS_TEXT_PART(object) || g_mime_part_is_attachment(part) != 0) {
    if (const char* name = g_mime_part_get_filename(part)) message.attachments.emplace_back(name);
    return;
  }
  const bool is_html =
      g_mime_content_type_is_type(g_mime_object_get_content_type(object), "text", "html") != 0;
  std::string& text = is_html ? message.html : message.text;
  if (text.empty()) text = text_of_part(reinterpret_cast<GMimeTextPart*>(object));
}

void add_mime_headers(GMimeHeaderList* list, MimeMessage& message) {
  for (int i = 0; i < g_mime_header_list_get_count(list); ++i) {
    GMimeHeader* header = g_mime_header_list_get_header_at(list, i);
    const auto& [name, value] = message.headers.emplace_back(
        or_empty(g_mime_header_get_name(header)), or_empty(g_mime_header_get_value(header)));
    for (const char* envelope : {"Delivered-To", "X-Original-To", "Envelope-To"}) {
      if (g_ascii_strcasecmp(name.c_str(), envelope) == 0)
        add_addresses(owned(internet_address_list_parse(
                                nullptr, or_empty(g_mime_header_get_raw_value(header)).c_str()))
                          .get(),
                      message.recipients);
    }
  }
}

}  // namespace

std::optional<MimeMessage> decode_mime(std::string_view bytes) {
  [[maybe_unused]] static const bool kIsInitialized = (g_mime_init(), true);
  const std::string input = std::string(within_mime_limits(bytes)) + "\n\n";
  const auto stream = owned(g_mime_stream_mem_new_with_buffer(input.data(), input.size()));
  const auto parser = owned(g_mime_parser_new_with_stream(stream.get()));
  const auto parsed = owned(g_mime_parser_construct_message(parser.get(), nullptr));
  if (!parsed) return std::nullopt;
  MimeMessage message;
  add_mime_headers(g_mime_object_get_header_list(reinterpret_cast<GMimeObject*>(parsed.get())),
                   message);
  if (message.headers.empty()) return std::nullopt;
  add_addresses(g_mime_message_get_to(parsed.get()), message.recipients);
  add_addresses(g_mime_message_get_cc(parsed.get()), message.recipients);
  std::vector<std::string> senders;
  add_addresses(g_mime_message_get_from(parsed.get()), senders);
  if (!senders.empty()) message.from = senders.front();
  if (g_mime_message_get_mime_part(parsed.get()) != nullptr)
    g_mime_message_foreach(parsed.get(), add_mime_part, &message);
  return message;
}

}  // namespace slack::alerts
