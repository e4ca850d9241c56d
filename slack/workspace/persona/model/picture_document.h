// A picture as a document, keyed by the SHA-256 of its bytes.
//
// Each use of a picture adds a claim, and the bytes are deleted with the last claim. Adding a claim
// writes the bytes again. A concurrent deletion has not seen that copy, so it cannot remove it.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "crdt/document/edit.h"
#include "slack/workspace/feature/picture.h"

namespace slack::persona {

// `hash` is the sha256_hex() of the picture.
[[nodiscard]] std::string picture_key(std::string_view hash);

// Returns nothing if the picture was deleted or has not arrived.
[[nodiscard]] std::optional<Picture> read_picture(const crdt::Document& document);

void add_claim(crdt::Edit& edit, const std::string& claim, const Picture& picture);
// Does nothing if the claim has not arrived.
void remove_claim(crdt::Edit& edit, const std::string& claim);
// Deletes the bytes if no claim is left, as when two peers each removed one of the last two.
void delete_if_unclaimed(crdt::Edit& edit);

}  // namespace slack::persona
