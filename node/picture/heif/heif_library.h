// Loads libheif on demand.
//
// Debian 12's libheif brings in two video encoders, one of them under the GPL. Linking it would map
// them into every peer and slow the start of every command, although only the worker needs it.
#pragma once

#include <libheif/heif.h>

#include "crdt/base/result.h"

// The functions that Muster uses, without their prefix "heif_".
#define MUSTER_HEIF_FUNCTIONS(F)             \
  F(context_alloc)                           \
  F(context_free)                            \
  F(context_get_primary_image_handle)        \
  F(context_read_from_memory_without_copy)   \
  F(context_set_max_decoding_threads)        \
  F(decode_image)                            \
  F(image_get_bits_per_pixel_range)          \
  F(image_get_decoding_warnings)             \
  F(image_get_height)                        \
  F(image_get_plane_readonly)                \
  F(image_get_width)                         \
  F(image_handle_get_height)                 \
  F(image_handle_get_luma_bits_per_pixel)    \
  F(image_handle_get_nclx_color_profile)     \
  F(image_handle_get_raw_color_profile)      \
  F(image_handle_get_raw_color_profile_size) \
  F(image_handle_get_width)                  \
  F(image_handle_is_premultiplied_alpha)     \
  F(image_handle_release)                    \
  F(image_release)                           \
  F(init)                                    \
  F(nclx_color_profile_free)

namespace node {

struct HeifLibrary {
// NOLINTNEXTLINE(bugprone-macro-parentheses): the argument is declared.
#define MUSTER_HEIF_MEMBER(name) decltype(&heif_##name) name = nullptr;
  MUSTER_HEIF_FUNCTIONS(MUSTER_HEIF_MEMBER)
#undef MUSTER_HEIF_MEMBER
};

// The first call opens the library and its plugins, so it must precede confine_picture_worker().
[[nodiscard]] const crdt::Result<HeifLibrary>& heif_library();

}  // namespace node
