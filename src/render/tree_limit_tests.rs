//! Tests the limits of rendering: size, work, and invalid values.

use serde_json::json;

use super::*;

#[test]
fn a_value_that_does_not_fit_is_named_by_its_place_in_the_data() {
    static PART: Part = Part {
        frame: &[Node::For {
            name: "order",
            list: &["orders"],
            each: &[Node::For {
                name: "item",
                list: &["order", "items"],
                each: &[Node::Print(&["item", "price"], Filter::Plain)],
                none: &[],
            }],
            none: &[],
        }],
        blocks: &[],
    };
    let place = |data: Json, form: Form| {
        render(&PART, &data, form, LETTER_BYTES_MAX)
            .unwrap_err()
            .place
            .join("/")
    };
    assert_eq!(place(json!({}), Form::Text), "orders");
    assert_eq!(
        place(json!({ "orders": [{ "items": [] }, {}] }), Form::Text),
        "orders/1/items"
    );
    let items = |price: Json| json!({ "orders": [{ "items": [{ "price": 1 }, { "price": price }] }] });
    assert_eq!(place(items(json!([])), Form::Text), "orders/0/items/1/price");
    assert_eq!(place(items(json!("a\nb")), Form::Subject), "orders/0/items/1/price");
}

#[test]
fn a_runaway_template_is_stopped() {
    static ENDLESS: Part = Part {
        frame: &[Node::For {
            name: "a",
            list: &["list"],
            each: &[Node::For {
                name: "b",
                list: &["list"],
                each: &[Node::For {
                    name: "c",
                    list: &["list"],
                    each: &[],
                    none: &[],
                }],
                none: &[],
            }],
            none: &[],
        }],
        blocks: &[],
    };
    let list = json!({ "list": vec![0; 1_000] });
    assert_eq!(
        render(&ENDLESS, &list, Form::Text, LETTER_BYTES_MAX),
        Err(RenderError::LetterTooLarge.into())
    );
}

#[test]
fn a_part_stops_at_its_room() {
    static PART: Part = Part {
        frame: &[Node::Text("ab"), Node::Print(&["c"], Filter::Plain)],
        blocks: &[],
    };
    let data = json!({"c": "cd"});
    assert_eq!(render(&PART, &data, Form::Text, 4), Ok("abcd".to_owned()));
    assert_eq!(
        render(&PART, &data, Form::Text, 3),
        Err(RenderError::LetterTooLarge.into())
    );
    assert_eq!(
        render(&PART, &data, Form::Text, 1),
        Err(RenderError::LetterTooLarge.into())
    );
}
